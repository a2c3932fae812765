//! Splits an iCalendar file into components and their properties (RFC 5545, section 3.1).

use super::error::CalendarError;
use super::limits::DEPTH_MAX;
use super::time::Transition;
use i18n::t;
use std::borrow::Cow;
use std::cell::OnceCell;
use std::collections::BTreeMap;

/// The properties that say when an event takes place, and whether it makes its owner busy. All
/// others, such as the title, are discarded here.
const TIME_PROPERTIES: [&str; 19] = [
    "DTEND",
    "DTSTAMP",
    "DTSTART",
    "DURATION",
    "EXDATE",
    "EXRULE",
    "LAST-MODIFIED",
    "RDATE",
    "RECURRENCE-ID",
    "RRULE",
    "SEQUENCE",
    "STATUS",
    "TRANSP",
    "TZOFFSETFROM",
    "TZOFFSETTO",
    "UID",
    "X-MICROSOFT-CDO-ALLDAYEVENT",
    "X-MICROSOFT-CDO-BUSYSTATUS",
    "X-WR-TIMEZONE",
];

/// The properties that an event may have more than once.
const REPEATABLE_PROPERTIES: [&str; 3] = ["EXDATE", "RDATE", "RRULE"];

/// The properties that only order revisions. If one is repeated, the first counts.
const REVISION_PROPERTIES: [&str; 2] = ["DTSTAMP", "LAST-MODIFIED"];

/// The components that state busy times without events.
const UNSUPPORTED_COMPONENTS: [&str; 2] = ["VAVAILABILITY", "VFREEBUSY"];

/// The components of all calendars in a file, in the order of their lines.
#[derive(Debug, Default)]
pub(super) struct CalendarFile {
    pub calendars: Vec<Component>,
    pub events: Vec<Component>,
    /// The `VTIMEZONE` components, by `TZID`.
    pub zones: BTreeMap<String, ZoneDefinition>,
}

impl CalendarFile {
    fn add_zone(&mut self, mut zone: ZoneDefinition) {
        if self.zones.get(&zone.name).is_some_and(|earlier| earlier.values().ne(zone.values())) {
            zone.observances.clear();
        }
        self.zones.insert(zone.name.clone(), zone);
    }
}

/// A `VTIMEZONE` component.
#[derive(Debug, Default)]
pub(super) struct ZoneDefinition {
    /// The line of its `BEGIN`.
    pub line: u64,
    name: String,
    /// Its `STANDARD` and `DAYLIGHT` components. Empty if two definitions of the name disagree.
    pub observances: Vec<Component>,
    /// The changes of offset, computed when an event first uses the zone.
    pub transitions: OnceCell<Vec<Transition>>,
}

impl ZoneDefinition {
    fn values(&self) -> impl Iterator<Item = &str> {
        let properties = self.observances.iter().flat_map(|observance| &observance.properties);
        properties.map(|property| property.value.as_str())
    }
}

/// One property of a component.
#[derive(Debug)]
pub(super) struct Property {
    /// The 1-based line on which the property starts.
    pub line: u64,
    pub name: &'static str,
    pub value: String,
    /// The `TZID` parameter.
    pub zone: Option<String>,
    /// Whether the property has a `RANGE` parameter.
    pub has_range: bool,
}

impl Property {
    /// Returns the items of a list of values.
    pub fn items(&self) -> impl Iterator<Item = &str> {
        self.value.split(',').map(str::trim).filter(|item| !item.is_empty())
    }
}

/// A calendar, an event, or an observance of a time zone.
#[derive(Debug)]
pub(super) struct Component {
    /// The line of its `BEGIN`.
    pub line: u64,
    properties: Vec<Property>,
    /// The index of each property that occurs only once.
    singles: Vec<usize>,
}

impl Component {
    const fn new(line: u64) -> Self {
        Self { line, properties: Vec::new(), singles: Vec::new() }
    }

    /// Returns the value of a property that occurs at most once.
    pub fn value(&self, name: &str) -> Option<&str> {
        self.get(name).map(|property| property.value.as_str())
    }

    /// Returns a property that occurs at most once.
    pub fn get(&self, name: &str) -> Option<&Property> {
        self.singles.iter().map(|at| &self.properties[*at]).find(|property| property.name == name)
    }

    /// Returns every occurrence of a repeatable property.
    pub fn all(&self, name: &'static str) -> impl Iterator<Item = &Property> {
        self.properties.iter().filter(move |property| property.name == name)
    }

    /// Returns whether a property has this value, ignoring case.
    pub fn has(&self, name: &str, value: &str) -> bool {
        self.get(name).is_some_and(|property| property.value.eq_ignore_ascii_case(value))
    }

    fn add(&mut self, line: u64, content: &ContentLine<'_>) -> Result<(), CalendarError> {
        let known = TIME_PROPERTIES.into_iter().find(|name| content.is(name));
        if content.value.is_empty() {
            return Ok(());
        }
        let Some(name) = known else { return Ok(()) };
        if let Some(earlier) = self.value(name) {
            if earlier == content.value && name == "X-WR-TIMEZONE"
                || REVISION_PROPERTIES.contains(&name)
            {
                return Ok(());
            }
            return Err(CalendarError::at(line, t!("icalendar-repeated-property", name)));
        } else if !REPEATABLE_PROPERTIES.contains(&name) {
            self.singles.push(self.properties.len());
        }
        let zone = content.parameter("TZID").map(|name| name.replace('\\', ""));
        let value = content.value.to_owned();
        let has_range = content.parameter("RANGE").is_some();
        self.properties.push(Property { line, name, value, zone, has_range });
        Ok(())
    }
}

/// A line of the form `NAME;PARAMETER=VALUE:VALUE`.
struct ContentLine<'a> {
    name: &'a str,
    parameters: Vec<&'a str>,
    value: &'a str,
}

impl<'a> ContentLine<'a> {
    fn parse(text: &'a str) -> Option<Self> {
        let mut parts = Vec::new();
        let mut start = 0;
        let mut is_quoted = false;
        for (at, byte) in text.bytes().enumerate() {
            match byte {
                b'"' => is_quoted = !is_quoted,
                b';' if !is_quoted => {
                    parts.push(&text[start..at]);
                    start = at + 1;
                }
                // Some programs leave the colon in `TZID=(UTC-06:00) Monterrey` unquoted.
                b':' if text.get(at + 3..).is_some_and(|rest| rest.starts_with(')'))
                    && !parts.is_empty() => {}
                b':' if !is_quoted => {
                    parts.push(&text[start..at]);
                    let name = parts.remove(0).trim();
                    return Some(Self { name, parameters: parts, value: text[at + 1..].trim() });
                }
                _ => {}
            }
        }
        None
    }

    const fn is(&self, name: &str) -> bool {
        self.name.eq_ignore_ascii_case(name)
    }

    fn parameter(&self, name: &str) -> Option<&'a str> {
        let mut pairs = self.parameters.iter().filter_map(|parameter| parameter.split_once('='));
        let (_, value) = pairs.find(|(key, _)| key.trim().eq_ignore_ascii_case(name))?;
        Some(value.trim().trim_matches('"'))
    }
}

/// Iterates over the non-empty lines and their numbers, with folded lines joined.
fn unfolded_lines(text: &str) -> impl Iterator<Item = (u64, Cow<'_, str>)> {
    let separator = if text.contains('\n') { '\n' } else { '\r' };
    let mut lines = (1..)
        .zip(text.split(separator).map(|line| line.trim_end_matches('\r')))
        .filter(|(_, line)| !line.is_empty())
        .peekable();
    std::iter::from_fn(move || {
        let (number, first) = lines.next()?;
        let mut line = Cow::Borrowed(first);
        while let Some((_, next)) = lines.next_if(|(_, next)| next.starts_with([' ', '\t'])) {
            line.to_mut().push_str(&next[1..]);
        }
        Some((number, line))
    })
}

/// Parses all calendars in a file.
///
/// A file that is cut short is rejected, because importing it would remove the absences that it
/// has lost.
pub(super) fn parse(text: &str) -> Result<CalendarFile, CalendarError> {
    let text = text.trim_end_matches(['\0', '\u{1a}']);
    let mut file = CalendarFile::default();
    let mut zone = ZoneDefinition::default();
    let mut open = Vec::<(u64, String)>::new();
    for (line, text) in unfolded_lines(text).filter(|(_, text)| !text.trim().is_empty()) {
        let content = ContentLine::parse(text.trim_start_matches('\u{feff}'));
        let is_calendar = |one: &ContentLine<'_>| one.value.eq_ignore_ascii_case("VCALENDAR");
        if open.is_empty()
            && !content.as_ref().is_some_and(|one| one.is("BEGIN") && is_calendar(one))
        {
            return Err(CalendarError::at(line, t!("icalendar-not-a-calendar")));
        }
        let content = content.ok_or_else(|| CalendarError::at(line, t!("icalendar-bad-line")))?;
        let innermost = open.last().map_or("", |(_, name)| name);
        if content.is("BEGIN") {
            let name = content.value.to_ascii_uppercase();
            if open.len() == DEPTH_MAX {
                return Err(CalendarError::at(line, t!("icalendar-too-deep", max = DEPTH_MAX)));
            }
            match name.as_str() {
                "VEVENT" if open.len() != 1 => break,
                "VEVENT" => file.events.push(Component::new(line)),
                "VCALENDAR" => file.calendars.push(Component::new(line)),
                "VTIMEZONE" => zone = ZoneDefinition { line, ..ZoneDefinition::default() },
                "STANDARD" | "DAYLIGHT" => zone.observances.push(Component::new(line)),
                name if UNSUPPORTED_COMPONENTS.contains(&name) => {
                    return Err(CalendarError::at(line, t!("icalendar-not-events", name)));
                }
                _ => {}
            }
            open.push((line, name));
        } else if content.is("END") {
            if !content.value.eq_ignore_ascii_case(innermost) {
                break;
            } else if innermost == "VTIMEZONE" {
                file.add_zone(std::mem::take(&mut zone));
            }
            open.pop();
        } else if innermost == "VTIMEZONE" && content.is("TZID") {
            // A property's text escapes its commas; a parameter usually does not.
            zone.name = content.value.trim_matches('"').replace('\\', "");
        } else if innermost == "VCALENDAR"
            && content.is("METHOD")
            && content.value.eq_ignore_ascii_case("CANCEL")
        {
            return Err(CalendarError::at(line, t!("icalendar-cancellation-message")));
        } else {
            let component = match innermost {
                "VCALENDAR" => file.calendars.last_mut(),
                "VEVENT" => file.events.last_mut(),
                "STANDARD" | "DAYLIGHT" => zone.observances.last_mut(),
                _ => None,
            };
            if let Some(component) = component {
                component.add(line, &content)?;
            }
        }
    }
    match open.last() {
        Some((line, _)) => Err(CalendarError::at(*line, t!("icalendar-not-closed"))),
        None if !file.calendars.is_empty() => Ok(file),
        None => Err(CalendarError::at(1, t!("icalendar-not-a-calendar"))),
    }
}
