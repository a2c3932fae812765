//! Follows the page tokens of a list method.

use crate::call::{Call, Caller};
use crate::unary::Wire;

/// The request of a list method.
pub trait PageRequest {
    /// Selects the page.
    fn set_page_token(&mut self, token: &str);
}

/// The response of a list method.
pub trait PageResponse: Wire {
    /// Returns the token of the next page; empty on the last page.
    fn next_page_token(&self) -> &str;
}

/// The remaining pages of a list.
pub struct Pager<Q, R> {
    method: fn(&Q) -> Call<R>,
    /// `None` after the last page.
    request: Option<Q>,
}

impl<Q: PageRequest, R: PageResponse> Pager<Q, R> {
    /// Starts at the page that `request` selects.
    pub const fn new(method: fn(&Q) -> Call<R>, request: Q) -> Self {
        Self { method, request: Some(request) }
    }

    /// Returns the request for the next page, so that the caller can change it.
    pub const fn next_request(&mut self) -> Option<&mut Q> {
        self.request.as_mut()
    }

    /// Fetches the next page. A page may be empty although more follow.
    ///
    /// # Errors
    /// Fails if the call fails.
    pub async fn next<E>(&mut self, caller: &dyn Caller<Error = E>) -> Result<Option<R>, E> {
        let Some(request) = &mut self.request else { return Ok(None) };
        let page = (self.method)(request).send(caller).await?;

        match page.next_page_token() {
            "" => self.request = None,
            token => request.set_page_token(token),
        }
        Ok(Some(page))
    }

    /// Fetches the remaining pages, and joins their `items`.
    ///
    /// # Errors
    /// Fails if a call fails.
    pub async fn collect<T, E>(
        mut self,
        caller: &dyn Caller<Error = E>,
        items: fn(R) -> Vec<T>,
    ) -> Result<Vec<T>, E> {
        let mut all = Vec::new();
        while let Some(page) = self.next(caller).await? {
            all.append(&mut items(page));
        }
        Ok(all)
    }
}
