//! The texts to on-call staff, regulators and ambulance crews. None says anything about who the
//! patient is. They have no WhatsApp form, because an SMS needs no data connection.

use super::{Priority, WhatsAppTemplate, Wording, Writer, fit, shorten_middle};
use crate::limits::PLACE_CHARS_MAX;
use i18n::t;
use ledger::model::{TextKind, Triage};

/// What a text about a transfer says.
#[derive(Clone, Copy, Debug)]
pub struct TransferNews<'a> {
    /// Its purpose.
    pub kind: TextKind,
    /// The referral's number.
    pub number: u64,
    /// The most urgent triage level among the patients.
    pub triage: Triage,
    /// How many patients an on-call text announces.
    pub patients: usize,
    /// The name of the destination, if the patient has one.
    pub hospital: Option<&'a str>,
    /// The page on which the reader responds.
    pub link: &'a str,
}

impl Writer<'_> {
    /// Writes a text about a transfer. An alert drops the hospital to fit in one segment, which a
    /// locked phone shows whole. A crew must always read where to go.
    #[must_use]
    pub fn transfer(&self, news: TransferNews<'_>) -> Wording {
        let TransferNews { kind, number, patients: count, link, .. } = news;
        let language = self.language;
        let triage = match news.triage {
            Triage::Red => t!(language, "regulation-text-red"),
            Triage::Orange => t!(language, "regulation-text-orange"),
            Triage::Yellow => t!(language, "regulation-text-yellow"),
            Triage::Green => t!(language, "regulation-text-green"),
            Triage::Blue => t!(language, "regulation-text-blue"),
        };
        let (headline, action) = match kind {
            TextKind::StandDown => return self.stand_down(news),
            TextKind::CrewInDoubt => (
                t!(language, "regulation-text-crew-in-doubt", number),
                t!(language, "regulation-text-crew-call", link),
            ),
            TextKind::CrewResumed => (
                t!(language, "regulation-text-crew-resumed", number),
                t!(language, "regulation-text-crew-open", link),
            ),
            TextKind::OnCall if count > 1 => (
                t!(language, "regulation-text-on-call-incident", number, count, triage),
                t!(language, "regulation-text-confirm", link),
            ),
            TextKind::OnCall => (
                t!(language, "regulation-text-on-call", number, triage),
                t!(language, "regulation-text-confirm", link),
            ),
            TextKind::Regulator => (
                t!(language, "regulation-text-regulator", number, triage),
                t!(language, "regulation-text-take", link),
            ),
            TextKind::CrewLink => (
                t!(language, "regulation-text-crew-link", number),
                t!(language, "regulation-text-crew-open", link),
            ),
            TextKind::CrewRedirect => (
                t!(language, "regulation-text-crew-redirect", number),
                t!(language, "regulation-text-crew-confirm", link),
            ),
            TextKind::CrewNoBed => (
                t!(language, "regulation-text-crew-no-bed", number),
                t!(language, "regulation-text-crew-call", link),
            ),
            TextKind::CrewCalledOff => (
                t!(language, "regulation-text-crew-called-off", number),
                t!(language, "regulation-text-crew-call", link),
            ),
        };

        let mut sentences = vec![(Priority::Required, format!("{}: {headline}", self.sender))];
        if let Some(name) = news.hospital {
            let priority = if kind.is_for_crew() { Priority::Required } else { Priority::Courtesy };
            let hospital = shorten_middle(name, PLACE_CHARS_MAX);
            sentences.push((priority, t!(language, "regulation-text-hospital", hospital)));
        }
        sentences.push((Priority::Required, action));
        Wording { text: fit(&sentences, 1), template: WhatsAppTemplate::default() }
    }

    /// It names the hospital, because one phone may be on call at two.
    fn stand_down(&self, news: TransferNews<'_>) -> Wording {
        let number = news.number;
        let news = match news.hospital.map(|name| shorten_middle(name, PLACE_CHARS_MAX)) {
            Some(hospital) => t!(self.language, "regulation-text-stand-down-at", number, hospital),
            None => t!(self.language, "regulation-text-stand-down", number),
        };

        let sentences = [(Priority::Required, format!("{}: {news}", self.sender))];
        Wording { text: fit(&sentences, 1), template: WhatsAppTemplate::default() }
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

    fn write(kind: TextKind) -> String {
        let writer = Writer {
            sender: "Salud",
            language: Language::Es,
            medium: Medium::Phone,
            accepts_replies: false,
            patient: Patient::Reader,
        };
        let link = "https://citas.example.mx/web/a/1234567-1-0123456789abcdef01234567";
        let hospital = Some(HOSPITAL);
        let triage = Triage::Orange;
        writer
            .transfer(TransferNews { kind, number: 1_234_567, triage, patients: 1, hospital, link })
            .text
    }

    #[test]
    fn alert_fits_in_one_segment_and_ends_with_its_link() {
        for kind in [TextKind::OnCall, TextKind::Regulator] {
            let text = write(kind);
            assert_eq!(segment_count(&text), 1, "{text}");
            assert!(text.contains("naranja") && text.ends_with("01234567"), "{text}");
        }
    }

    #[test]
    fn redirect_always_names_the_hospital() {
        let text = write(TextKind::CrewRedirect);
        assert!(text.contains("CAMBIO DE DESTINO") && text.contains("Los Sauces"), "{text}");
    }
}
