//! The texts to on-call staff, regulators and ambulance crews. None says anything about who the
//! patient is. They have no WhatsApp form, because an SMS needs no data connection.

use super::{Priority, WhatsAppTemplate, Wording, Writer, fit, shorten_middle};
use crate::limits::{PLACE_CHARS_MAX, REFERRALS_LISTED_MAX};
use calendar::LocalTime;
use i18n::t;
use ledger::model::{TextKind, Triage};

/// What a text about a transfer says.
#[derive(Clone, Copy, Debug)]
pub struct TransferNews<'a> {
    /// Its purpose.
    pub kind: TextKind,
    /// The reader's time at which it was true. A carrier may deliver texts in any order.
    pub time: LocalTime,
    /// The number of the referral that a reply must name.
    pub number: u64,
    /// The numbers of the other referrals that it is about.
    pub others: &'a [u64],
    /// The most urgent triage level among the patients.
    pub triage: Triage,
    /// Whether they have a bed.
    pub has_bed: bool,
    /// The name of the hospital that has it, if that is the same for all.
    pub hospital: Option<&'a str>,
    /// The page on which the reader responds.
    pub link: &'a str,
}

impl Writer<'_> {
    /// Writes a text about a transfer. An alert drops the hospital to fit in one segment, which a
    /// locked phone shows whole. A crew must always read where to go.
    #[must_use]
    pub fn transfer(&self, news: TransferNews<'_>) -> Wording {
        let language = self.language;
        let hospital = news.hospital.map(|name| shorten_middle(name, PLACE_CHARS_MAX));
        let referrals = self.referrals(news.number, news.others);
        let seconds = news.time.second_of_day();
        let time = format!("{:02}:{:02}:{:02}", seconds / 3_600, seconds / 60 % 60, seconds % 60);

        let headline = self.transfer_headline(news, hospital.as_deref());
        let start = format!("{} {time}: {referrals}. {headline}", self.sender);
        let mut sentences = vec![(Priority::Required, start)];
        if let Some(action) = self.action(news) {
            let priority =
                if news.kind.is_for_crew() { Priority::Required } else { Priority::Courtesy };
            sentences
                .extend(hospital.map(|hospital| {
                    (priority, t!(language, "regulation-text-hospital", hospital))
                }));
            sentences.push((Priority::Required, action));
        }
        Wording { text: fit(&sentences, 1), template: WhatsAppTemplate::default() }
    }

    /// Names one or more referrals by their numbers.
    #[must_use]
    pub fn referrals(&self, first: u64, others: &[u64]) -> String {
        let listed = [first].into_iter().chain(others.iter().copied()).take(REFERRALS_LISTED_MAX);
        let numbers = listed.map(|number| number.to_string()).collect::<Vec<_>>().join(", ");
        let count = others.len() + 1;

        match count.saturating_sub(REFERRALS_LISTED_MAX) {
            0 => t!(self.language, "regulation-text-referrals", numbers, count),
            more => t!(self.language, "regulation-text-more-referrals", numbers, more),
        }
    }

    fn transfer_headline(&self, news: TransferNews<'_>, hospital: Option<&str>) -> String {
        let language = self.language;
        let count = news.others.len() + 1;
        let triage = match news.triage {
            Triage::Red => t!(language, "regulation-text-red"),
            Triage::Orange => t!(language, "regulation-text-orange"),
            Triage::Yellow => t!(language, "regulation-text-yellow"),
            Triage::Green => t!(language, "regulation-text-green"),
            Triage::Blue => t!(language, "regulation-text-blue"),
        };

        match news.kind {
            TextKind::OnCall => t!(language, "regulation-text-incoming", count, triage),
            TextKind::Regulator | TextKind::Sender if news.has_bed => {
                t!(language, "regulation-text-unanswered", count, triage)
            }
            TextKind::Regulator | TextKind::Sender => {
                t!(language, "regulation-text-without-bed", count, triage)
            }
            // It names the hospital, because one phone may be on call at two.
            TextKind::StandDown => match hospital {
                Some(hospital) => t!(language, "regulation-text-not-going-to", count, hospital),
                None => t!(language, "regulation-text-not-coming", count),
            },
            TextKind::CrewLink => t!(language, "regulation-text-crew-assigned").to_owned(),
            TextKind::CrewRedirect => {
                t!(language, "regulation-text-crew-new-destination").to_owned()
            }
            TextKind::CrewNoBed => t!(language, "regulation-text-crew-lost-bed").to_owned(),
            TextKind::CrewCalledOff => t!(language, "regulation-text-crew-cancelled").to_owned(),
            TextKind::CrewInDoubt => t!(language, "regulation-text-crew-doubt").to_owned(),
            TextKind::CrewResumed => t!(language, "regulation-text-crew-goes-ahead").to_owned(),
        }
    }

    /// Says what the reader must do, if anything.
    fn action(&self, news: TransferNews<'_>) -> Option<String> {
        let TransferNews { number, link, .. } = news;
        let language = self.language;

        Some(match news.kind {
            TextKind::OnCall if self.accepts_replies => {
                t!(language, "regulation-text-reply", number, link)
            }
            TextKind::OnCall => t!(language, "regulation-text-confirm", link),
            TextKind::Regulator => t!(language, "regulation-text-take", link),
            TextKind::Sender => t!(language, "regulation-text-check", link),
            TextKind::StandDown => return None,
            TextKind::CrewLink | TextKind::CrewResumed => {
                t!(language, "regulation-text-crew-open", link)
            }
            TextKind::CrewRedirect => t!(language, "regulation-text-crew-confirm", link),
            TextKind::CrewNoBed | TextKind::CrewCalledOff | TextKind::CrewInDoubt => {
                t!(language, "regulation-text-crew-call", link)
            }
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::text::segment_count;
    use crate::wording::Patient;
    use i18n::Language;
    use ledger::model::Medium;

    const HOSPITAL: &str = "Hospital Regional de Alta Especialidad de Muestra Los Sauces";

    fn write(kind: TextKind, others: &[u64]) -> String {
        let writer = Writer {
            sender: "Salud",
            language: Language::Es,
            medium: Medium::Phone,
            accepts_replies: true,
            patient: Patient::Reader,
        };
        let news = TransferNews {
            kind,
            time: LocalTime::new(6, 19, 7).unwrap(),
            number: 123_456,
            others,
            triage: Triage::Orange,
            has_bed: true,
            hospital: Some(HOSPITAL),
            link: "https://citas.example.mx/web/a/123456-1-0123456789abcdef01234567",
        };
        writer.transfer(news).text
    }

    #[test]
    fn alert_fits_in_one_segment_and_ends_with_its_link() {
        for kind in [TextKind::OnCall, TextKind::Regulator, TextKind::Sender] {
            let text = write(kind, &[]);
            assert_eq!(segment_count(&text), 1, "{text}");
            assert!(text.contains("naranja") && text.ends_with("01234567"), "{text}");
        }
    }

    #[test]
    fn every_text_starts_with_its_time_and_its_referral() {
        for kind in (1..).map_while(TextKind::from_number) {
            let text = write(kind, &[]);
            assert!(text.starts_with("Salud 06:19:07: referencia 123456. "), "{text}");
        }
    }

    #[test]
    fn one_text_counts_many_patients_and_lists_a_few() {
        let text = write(TextKind::OnCall, &Vec::from_iter(1..300));
        assert!(
            text.contains("referencias 123456, 1, 2 y otras 297. Llegan 300 pacientes"),
            "{text}"
        );
        assert!(text.contains("SI 123456"), "{text}");
    }

    #[test]
    fn redirect_always_names_the_hospital() {
        let text = write(TextKind::CrewRedirect, &[]);
        assert!(text.contains("CAMBIO DE DESTINO") && text.contains("Los Sauces"), "{text}");
    }
}
