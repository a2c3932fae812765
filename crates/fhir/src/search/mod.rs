//! What all searches share: `_id`, `_sort` and `_include`.

mod include;
mod sort;

use crate::context::Context;
use crate::error::Result;
use crate::limits::{EMPTY_PAGES_MAX, RATE_LIMIT_PAUSE};
use crate::parameters::PAGE;
use crate::reply::{Page, Reply, select_page};
use crate::routes::{self, Action};
use api::v1::ErrorReason;
use serde_json::Value;

/// Runs a search with the handler of its resource type.
pub async fn run(context: &Context, handler: Action<Page>) -> Result<Reply> {
    let includes = include::parse(context)?;
    context.parameters.page()?;
    let page = match sort::SortOrder::parse(context)? {
        Some(order) => order.page(context, handler).await?,
        None => next_matches(context, handler).await?,
    };
    let included = include::fetch(context, &includes, &page.resources).await?;
    Ok(page.reply(context, included))
}

/// Returns the requested page or, if the filters leave it empty, a later one.
async fn next_matches(context: &Context, handler: Action<Page>) -> Result<Page> {
    let mut page = fetch_page(context, handler).await?;
    for _ in 0..EMPTY_PAGES_MAX {
        if !page.resources.is_empty() || page.next.is_empty() {
            break;
        }
        let mut later = context.clone();
        later.parameters.set(PAGE, &page.next);
        page = fetch_page(&later, handler).await?;
    }
    Ok(page)
}

async fn fetch_page(context: &Context, handler: Action<Page>) -> Result<Page> {
    let ids = context.parameters.ids()?;
    let needs_handler = context.parameters.has_filter() || context.parameters.uses("_lastUpdated");
    if let Some(ids) = &ids
        && !needs_handler
        && routes::reader(context.resource_type).is_some()
    {
        let (ids, next) = select_page(context, (0..).zip(ids).collect(), |(index, _)| *index)?;
        let mut resources = Vec::new();
        for (_, id) in ids {
            resources.extend(read(context, context.resource_type, id).await?);
        }
        return Ok(Page::new(resources, next));
    }
    let mut page = match handler(context).await {
        Err(error) if error.reason == Some(ErrorReason::UnknownPerson) => Page::default(),
        page => page?,
    };
    if let Some(ids) = ids {
        page.resources.retain(|resource| ids.iter().any(|id| resource["id"] == *id));
    }
    Ok(page)
}

/// Reads a resource through its `read` route, and so with that route's access check and audit
/// record. Returns `None` if it does not exist.
async fn read(context: &Context, resource_type: &str, id: &str) -> Result<Option<Value>> {
    let Some((resource_type, read)) = routes::reader(resource_type) else { return Ok(None) };
    let context = Context { resource_type, id: id.to_owned(), ..context.clone() };
    let mut result = read(&context).await;
    if result.as_ref().is_err_and(|error| error.reason == Some(ErrorReason::RateLimited)) {
        tokio::time::sleep(RATE_LIMIT_PAUSE).await;
        result = read(&context).await;
    }
    match result {
        Err(error) if error.is_missing() || error.reason == Some(ErrorReason::PersonErased) => {
            Ok(None)
        }
        result => result.map(Some),
    }
}
