//! What happens to the cluster and to the journal, in words.

use super::words::words;
use terminal::language::Texts;
use terminal::output::Cell;
use wire::v1;

words! {
    /// What happens to the cluster itself.
    cluster_change(v1::cluster_change::Kind) {
        Unspecified: "cluster", "clúster" | "cluster";
        LevelRaised: "level_raised", "nivel en vigor" | "level in force";
        JournalExported: "journal_exported", "bitácora exportada" | "journal exported";
        EventsListed: "events_listed", "hechos de todos, listados" | "everybody's events listed";
        SnapshotCopied: "snapshot_copied", "copia entregada" | "snapshot copied";
        LoginsEnded: "logins_ended", "sesiones terminadas" | "logins ended";
        ListRead: "list_read", "lista consultada" | "list read";
        CalendarShared: "calendar_shared", "calendario compartido" | "calendar shared";
        CalendarEnded: "calendar_ended", "calendario retirado" | "calendar ended";
        Watched: "watched", "hechos de todos, seguidos" | "everybody's events watched";
    }
}
