//! `_sort`. The services have fixed orders, so all matches are read and sorted for each page.

use crate::context::Context;
use crate::error::{Error, Result};
use crate::ids;
use crate::limits::{PAGE_SIZE_MAX, SORTED_PAGES_MAX};
use crate::parameters::PAGE;
use crate::reply::Page;
use crate::routes::Action;
use crate::search_options::{is_native_order, sort_keys};
use crate::terminology::values_at;
use api::Order as _;
use http::StatusCode;
use i18n::t;
use serde_json::Value;
use std::cmp::Ordering;

/// The path of each element to sort by, and whether its order is descending.
pub struct SortOrder(Vec<(&'static str, bool)>);

impl SortOrder {
    /// Parses `_sort`; `None` if the search needs no sorting.
    pub fn parse(context: &Context) -> Result<Option<Self>> {
        let resource_type = context.resource_type;
        let Some(text) = context.parameters.get("_sort") else { return Ok(None) };
        if is_native_order(resource_type, text) && context.parameters.get("_id").is_none() {
            return Ok(None);
        }
        let mut keys = Vec::new();
        // The ID breaks ties, so that every resource has its own position.
        for key in text.split(',').chain(["_id"]) {
            let name = key.strip_prefix('-').unwrap_or(key);
            let Some((_, path)) = sort_keys(resource_type).find(|(known, _)| *known == name) else {
                let names: Vec<&str> = sort_keys(resource_type).map(|(name, _)| name).collect();
                return Err(Error::invalid("_sort", &names.join(" | ")));
            };
            if keys.iter().all(|(other, _)| *other != path) {
                keys.push((path, key != name));
            }
        }
        Ok(Some(Self(keys)))
    }

    /// Returns the requested page. Its token is the position of its first resource, so a change to
    /// an earlier page does not shift it.
    pub async fn page(&self, context: &Context, handler: Action<Page>) -> Result<Page> {
        let (size, token) = context.parameters.page()?;
        let first: Vec<String> = serde_json::from_str(&token).unwrap_or_default();
        if !token.is_empty() && first.len() != self.0.len() {
            return Err(Error::invalid(PAGE, "Bundle.link"));
        }
        let all = fetch_all(context, handler).await?;
        let mut rows: Vec<_> =
            all.resources.into_iter().map(|it| (self.position(&it), it)).collect();
        rows.retain(|(position, _)| self.compare(position, &first).is_ge());
        rows.order_by(|(one, _), (other, _)| self.compare(one, other));
        let next = rows.get(size as usize).map(|(it, _)| Value::from(it.clone()).to_string());
        let resources = rows.into_iter().take(size as usize).map(|(_, resource)| resource);
        Ok(Page { patient: all.patient, ..Page::new(resources, next.unwrap_or_default()) })
    }

    /// Returns a resource's values, as texts whose order is that of the values.
    fn position(&self, resource: &Value) -> Vec<String> {
        let sortable = |path| {
            let text = values_at(resource, path).first().and_then(|it| it.as_str()).unwrap_or("");
            let time = calendar::rfc3339::parse(text).ok().map(|time| time.micros());
            let number = time.or_else(|| ids::number(text));
            number.map_or_else(|| text.to_lowercase(), |number| format!("{number:020}"))
        };
        self.0.iter().map(|(path, _)| sortable(path)).collect()
    }

    fn compare(&self, one: &[String], other: &[String]) -> Ordering {
        let orders =
            one.iter().zip(other).zip(&self.0).map(|((one, other), (_, is_descending))| {
                if *is_descending { other.cmp(one) } else { one.cmp(other) }
            });
        orders.fold(Ordering::Equal, Ordering::then)
    }
}

async fn fetch_all(context: &Context, handler: Action<Page>) -> Result<Page> {
    let mut context = context.clone();
    context.parameters.set("_count", &PAGE_SIZE_MAX.to_string());
    context.parameters.set(PAGE, "");
    let mut resources = Vec::new();
    for _ in 0..SORTED_PAGES_MAX {
        let page = super::fetch_page(&context, handler).await?;
        resources.extend(page.resources);
        if page.next.is_empty() {
            return Ok(Page { resources, ..page });
        }
        context.parameters.set(PAGE, &page.next);
    }
    let text = t!("fhir-sort-too-large", max = SORTED_PAGES_MAX * PAGE_SIZE_MAX);
    Err(Error::new(StatusCode::BAD_REQUEST, "too-costly", text).at("_sort"))
}
