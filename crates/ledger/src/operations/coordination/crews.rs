//! Issue and revoke a crew's link, and record what the crew reports through it.

use crate::events::referral::ReferralEvent;
use crate::limits::{CREW_UNIT_BYTES_MAX, PHONE_BYTES_MAX};
use crate::model::{
    Author, BookedBed, CommitmentId, Crew, CrewChange, Feature, Journey, Moment, Referral,
    ReferralId, Revision, Stage, Text,
};
use crate::operations::referrals::redirect_referral::resume_transit;
use crate::operations::{AdvanceReferral, Progress};
use crate::state::ApplyContext;
use crate::{Done, Rejection};

/// Issues a link for a crew, which replaces any earlier one.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct IssueCrewLink {
    /// The referral.
    pub referral: ReferralId,
    /// The ambulance's name; may be empty.
    pub unit: Text<CREW_UNIT_BYTES_MAX>,
    /// The crew's number, encrypted; empty for none.
    pub phone: Text<PHONE_BYTES_MAX>,
}

impl IssueCrewLink {
    /// Rejections, in order: [`Rejection::UnknownReferral`], [`Rejection::Forgotten`],
    /// [`Rejection::ReferralClosed`], [`Rejection::NotYours`], [`Rejection::WrongStage`] unless a
    /// ward expects the patient.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let (_, referral) = context.find_transfer(self.referral)?;
        let bed = referral.expected_bed().ok_or(Rejection::WrongStage { stage: referral.stage })?;

        // A new link for a crew that is on its way must not hide a change that they never saw.
        let previous = referral.crew().filter(|_| referral.has_left());
        let known = previous.map_or(bed, |crew| crew.known);
        let crew = Crew {
            link: context.revision,
            issued: context.moment,
            unit: self.unit.clone(),
            phone: self.phone.clone(),
            known,
            confirmed: None,
            departed: referral.crew().and_then(|crew| crew.departed),
            delayed: false,
            at_door: None,
            called_off: false,
            resumed: previous.is_some_and(|crew| crew.resumed),
        };
        context.state.update_referral(self.referral, |it| it.coordination_mut().crew = Some(crew));
        context.emit_crew_change(self.referral, CrewChange::Issued);
        Ok(Done::Empty)
    }
}

/// Revokes a crew's link, if there is one.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct RevokeCrewLink {
    /// The referral.
    pub referral: ReferralId,
}

impl RevokeCrewLink {
    /// Rejections, in order: [`Rejection::UnknownReferral`], [`Rejection::Forgotten`],
    /// [`Rejection::ReferralClosed`], [`Rejection::NotYours`], [`Rejection::WrongStage`] after the
    /// arrival.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let (_, referral) = context.find_transfer(self.referral)?;

        if referral.crew().is_some() {
            context.state.update_referral(self.referral, |it| it.coordination_mut().crew = None);
            context.emit_crew_change(self.referral, CrewChange::Revoked);
        }
        Ok(Done::Empty)
    }
}

/// Records what a crew reports. The gateway has verified the link's signature.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct ReportTransfer {
    /// The referral.
    pub referral: ReferralId,
    /// The link that the crew used.
    pub link: Revision,
    /// The booking that their page showed.
    pub booking: CommitmentId,
    /// What they report.
    pub step: CrewStep,
}

/// What a crew can report.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub enum CrewStep {
    /// They have left, or correct their estimate.
    Departed {
        /// The minutes until the arrival.
        minutes: u16,
    },
    /// They are delayed, before or after leaving.
    Delayed {
        /// The minutes until the arrival.
        minutes: u16,
    },
    /// They are at the hospital's door. Only the ward records an arrival.
    AtDoor,
    /// They reported that by mistake.
    NotAtDoor,
    /// They are going to the new destination.
    Confirmed,
    /// They reported their departure by mistake.
    #[level(Journeys)]
    NotDeparted,
}

impl ReportTransfer {
    /// Rejections, in order: [`Rejection::UnknownTransferLink`], [`Rejection::ReferralMoved`] if
    /// the patient has another bed or the crew has yet to confirm it, [`Rejection::OutOfBounds`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let id = self.referral;
        let referral = context.state.referrals.records.get(id.0).filter(|it| it.awaits_bed());
        let (referral, crew) = referral
            .and_then(|referral| Some((referral, referral.crew()?)))
            .filter(|(_, crew)| crew.link == self.link)
            .ok_or(Rejection::UnknownTransferLink)?;
        let bed = referral
            .expected_bed()
            .filter(|bed| bed.booking == self.booking)
            .filter(|_| !referral.awaits_crew_confirmation() || self.step == CrewStep::Confirmed)
            .ok_or(Rejection::ReferralMoved { round: referral.round })?;

        let now = context.moment;
        let has_left = referral.has_left();
        let has_journey = context.state.level.supports(Feature::Journeys);
        match self.step {
            CrewStep::Confirmed => context.confirm_crew(id, bed),
            CrewStep::Departed { minutes } if has_journey => announce(context, id, true, minutes)?,
            CrewStep::Departed { minutes } => {
                announce(context, id, true, minutes)?;
                context.update_crew(id, |crew| crew.departed = crew.departed.or(Some(now)));
            }
            CrewStep::Delayed { minutes } => {
                announce(context, id, has_left, minutes)?;
                context.update_crew(id, |crew| crew.delayed = true);
                context.emit_crew_change(id, CrewChange::Delayed);
            }
            CrewStep::NotDeparted => match referral.journey() {
                Journey::NotLeft => {}
                Journey::OnTheWay { .. } => {
                    context.undo_departure(id, bed);
                    context.emit_crew_change(id, CrewChange::NotDeparted);
                }
                _ => return Err(Rejection::ReferralMoved { round: referral.round }),
            },
            CrewStep::AtDoor if has_journey => context.reach_door(id, bed)?,
            CrewStep::NotAtDoor if has_journey => context.undo_door(id, bed)?,
            CrewStep::AtDoor if crew.at_door.is_none() => {
                context.update_crew(id, |crew| crew.at_door = Some(now));
                context.emit_crew_change(id, CrewChange::AtDoor);
            }
            CrewStep::NotAtDoor if crew.at_door.is_some() => {
                context.update_crew(id, |crew| crew.at_door = None);
                context.emit_crew_change(id, CrewChange::NotAtDoor);
            }
            CrewStep::AtDoor | CrewStep::NotAtDoor => {}
        }
        Ok(Done::Empty)
    }
}

/// Announces the arrival to the ward, as the sender would.
fn announce(
    context: &mut ApplyContext<'_>,
    referral: ReferralId,
    has_left: bool,
    minutes: u16,
) -> Result<(), Rejection> {
    let expected = context.moment.plus_seconds(60 * u64::from(minutes));
    let progress = if has_left {
        Progress::Departed { expected }
    } else {
        Progress::TransportArranged { expected }
    };
    AdvanceReferral { referral, progress }.advance(context).map(drop)
}

impl ApplyContext<'_> {
    /// Returns the caller, and a referral that they manage and whose patient awaits a bed.
    pub(super) fn find_transfer(&self, id: ReferralId) -> Result<(Author, &Referral), Rejection> {
        let author = self.author.ok_or(Rejection::RoleMissing)?;
        let referral = self.state.referrals.find_open(id)?;
        if !self.may_manage_referral(referral, author) {
            return Err(Rejection::NotYours);
        }
        if !referral.awaits_bed() {
            return Err(Rejection::WrongStage { stage: referral.stage });
        }
        Ok((author, referral))
    }

    /// Records that the crew knows of the patient's current bed, if they may not have.
    pub(super) fn confirm_crew(&mut self, id: ReferralId, bed: BookedBed) {
        let is_awaited = |it: &&Referral| it.awaits_crew_confirmation() || it.lost_ward.is_some();
        let Some(referral) = self.state.referrals.records.get(id.0).filter(is_awaited) else {
            return;
        };
        // Losing a bed takes a referral back to before its departure.
        let must_resume = referral.has_left() && referral.stage < Stage::Departed;

        let now = self.moment;
        self.update_crew(id, |crew| {
            if crew.known != bed {
                crew.delayed = false;
                crew.at_door = None;
            }
            crew.known = bed;
            crew.confirmed = Some(now);
            crew.resumed = false;
        });
        self.state.update_referral(id, |referral| {
            referral.coordination_mut().rerouted = false;
            if referral.lost_ward.take().is_some() {
                referral.escalated = None;
            }
        });
        self.emit_crew_change(id, CrewChange::Confirmed);

        if must_resume {
            resume_transit(self, id);
        }
        self.review_related_alerts(id);
    }

    /// Records that the ambulance is at the door. The patient then counts as departed for this bed,
    /// which only staff can take from them.
    fn reach_door(&mut self, id: ReferralId, bed: BookedBed) -> Result<(), Rejection> {
        let referral = self.state.referrals.find(id)?;
        let journey = referral.journey();
        if journey.at_door_since().is_some() {
            return Ok(());
        }

        if referral.stage < Stage::Departed {
            announce(self, id, true, 0)?;
        }
        let door =
            Journey::AtDoor { departed: journey.departed(), since: self.moment, ward: bed.ward };
        self.state.update_referral(id, |referral| referral.set_journey(door));
        self.emit_crew_change(id, CrewChange::AtDoor);
        Ok(())
    }

    fn undo_door(&mut self, id: ReferralId, bed: BookedBed) -> Result<(), Rejection> {
        match self.state.referrals.find(id)?.journey() {
            Journey::AtDoor { departed: Some(departed), .. } => {
                self.state.update_referral(id, |it| it.set_journey(Journey::OnTheWay { departed }));
            }
            Journey::AtDoor { departed: None, .. } => self.undo_departure(id, bed),
            _ => return Ok(()),
        }
        self.emit_crew_change(id, CrewChange::NotAtDoor);
        Ok(())
    }

    /// Takes a referral back to before its patient left.
    fn undo_departure(&mut self, id: ReferralId, bed: BookedBed) {
        let stage = Stage::Accepted;
        let announced = Moment::ZERO;
        let now = self.moment;
        self.state.update_referral(id, |referral| {
            referral.set_journey(Journey::NotLeft);
            referral.stage = stage;
            referral.since = now;
            referral.announced_arrival = announced;
        });
        self.update_crew(id, |crew| crew.delayed = false);

        let event =
            ReferralEvent::Advanced { stage, commitment: bed.booking, announced, arrived: None };
        self.emit_referral_event(id, self.facility_of(bed.booking), event);
        self.review_emergency_basis(id);
        self.review_related_alerts(id);
    }

    fn update_crew(&mut self, id: ReferralId, change: impl FnOnce(&mut Crew)) {
        self.state.update_referral(id, |it| it.coordination_mut().crew.as_mut().map(change));
    }

    fn emit_crew_change(&mut self, id: ReferralId, change: CrewChange) {
        self.emit_referral_event(id, None, ReferralEvent::CrewChanged { change });
    }
}
