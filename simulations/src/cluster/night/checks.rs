//! What must have reached the phones, worked out from the referrals alone.

use super::carriers::Sms;
use ledger::View;
use ledger::limits::NO_BED_TEXT_DELAY_SECONDS;
use ledger::model::{Moment, Referral, ReferralId};
use std::collections::BTreeMap;

/// The most texts that a phone may get in a minute, of all kinds together.
const TEXTS_PER_MINUTE_MAX: usize = 6;

/// Returns the cases that have reached no phone yet, each with the time when its text became due.
pub fn untold_cases(view: &View, delivered: &[Sms]) -> Vec<(ReferralId, Moment)> {
    let untold = view.regulated_referrals().flat_map(|(id, referral)| {
        let waits = [staff_wait(view, id, referral, delivered), crew_wait(id, referral, delivered)];
        waits.into_iter().flatten().map(move |since| (id, since))
    });
    untold.collect()
}

/// A phone that is on call now must know of a patient who is unacknowledged or has no bed.
fn staff_wait(
    view: &View,
    id: ReferralId,
    referral: &Referral,
    delivered: &[Sms],
) -> Option<Moment> {
    let bed = referral.expected_bed();
    let (since, escalates) = match bed {
        Some(_) => {
            let awaited = referral.acknowledgement.filter(|it| it.receipt.is_none())?;
            (awaited.requested, awaited.due)
        }
        None => (referral.since, referral.since.plus_seconds(NO_BED_TEXT_DELAY_SECONDS)),
    };

    let hospital = bed.and_then(|bed| view.facility(view.service(bed.ward)?.facility)?.on_call());
    let (on_call, from) = match hospital {
        Some(on_call) => (on_call, since),
        None if view.case_regulator(referral).is_some() => return None,
        None => (view.regulation_centres().next()?.1.on_call()?, escalates),
    };
    let is_told = delivered.iter().any(|sms| {
        sms.kind.is_alert()
            && sms.patients.contains(&(id, bed, since))
            && on_call.phones.iter().any(|phone| Some(&*phone.number) == sms.phone.as_deref())
    });
    (!is_told).then_some(from)
}

/// Until a crew confirms a redirect, their newest text must name the new bed.
fn crew_wait(id: ReferralId, referral: &Referral, delivered: &[Sms]) -> Option<Moment> {
    let crew = referral.crew().filter(|_| referral.awaits_crew_confirmation())?;
    let texts = delivered.iter().filter(|sms| sms.phone.is_none() && sms.id.0 == id);

    let newest = texts.max_by_key(|sms| sms.written);
    let is_told = newest.is_some_and(|sms| sms.patients[0].1 == referral.expected_bed());
    (!is_told).then_some(referral.since.max(crew.issued))
}

/// Returns a violation for each on-call phone that was flooded.
pub fn floods(delivered: &[Sms]) -> Vec<String> {
    let mut by_phone = BTreeMap::<_, Vec<_>>::new();
    for sms in delivered {
        if let Some(phone) = &sms.phone {
            by_phone.entry(phone).or_default().push(sms.written);
        }
    }

    let flooded = by_phone.into_iter().filter_map(|(phone, mut times)| {
        times.sort();
        let mut bursts = times.windows(TEXTS_PER_MINUTE_MAX + 1);
        let burst =
            bursts.find(|times| times[TEXTS_PER_MINUTE_MAX].seconds_since(times[0]) < 60)?;
        Some(format!("phone {phone} got {} texts in the minute from {:?}", burst.len(), burst[0]))
    });
    flooded.collect()
}
