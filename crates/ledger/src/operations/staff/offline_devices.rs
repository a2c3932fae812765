//! Enable or disable a device that works without a connection.

use crate::limits::{OFFLINE_DEVICE_NAME_BYTES_MAX, OFFLINE_DEVICES_PER_FACILITY_MAX};
use crate::model::{Author, FacilityId, Text};
use crate::state::{ApplyContext, State};
use crate::{Done, Rejection};

/// Lets a device keep reception's lists and send entries afterwards, or ends that.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct PutOfflineDevice {
    /// The facility.
    pub facility: FacilityId,
    /// The device's number.
    pub device: u64,
    /// What staff call the device; `None` to disable it.
    pub name: Option<Text<OFFLINE_DEVICE_NAME_BYTES_MAX>>,
}

impl PutOfflineDevice {
    /// Rejections, in order: [`Rejection::NotDeviceManager`]; to enable a device, those of an
    /// unknown or closed facility, and [`Rejection::TooManyDevices`]. Idempotent.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        if !context.author.is_some_and(|login| context.state.manages_offline_devices(login)) {
            return Err(Rejection::NotDeviceManager);
        }
        let offline = &context.state.offline;
        let former = offline.device(self.facility, self.device).map(|device| &device.name);
        if former == self.name.as_ref() {
            return Ok(Done::Empty);
        }
        if self.name.is_some() {
            context.state.require_open_facility(self.facility)?;
            let count = offline.devices_of(self.facility).count();
            if former.is_none() && count >= OFFLINE_DEVICES_PER_FACILITY_MAX {
                let max = OFFLINE_DEVICES_PER_FACILITY_MAX as u32;
                return Err(Rejection::TooManyDevices { max });
            }
        }

        context.put_offline_device(self.facility, self.device, self.name.clone());
        Ok(Done::Empty)
    }
}

impl State {
    /// Whether a login may enable its facility's devices. Only accounts tell managers from other
    /// staff, so a login without one is not limited.
    pub(crate) fn manages_offline_devices(&self, login: Author) -> bool {
        self.accounts.by_login(login).is_none_or(|account| account.profile.manager)
    }
}
