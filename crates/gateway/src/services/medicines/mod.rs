//! The medicine service.

mod lines;
mod stock;

use crate::errors::ApiError;
use crate::state::GatewayState;
use crate::streams;
use crate::streams::ResponseStream;
use crate::streams::stock::open;
use api::convert::care::medicine;
use api::v1::medicine_service_server::MedicineService;
use api::v1::{self};
use ledger::model::MedicineId;
use ledger::{Rejection, View};
use std::sync::Arc;
use tonic::{Request, Response, Status, Streaming};

/// The medicine service.
pub(crate) struct MedicineHandler(pub Arc<GatewayState>);

impl MedicineService for MedicineHandler {
    type StreamStockStream = ResponseStream<v1::ReportStockResponse>;

    unary! {
        import_medicines(&ImportMedicinesRequest) -> ChangeResponse = stock::import_medicines;
        list_medicines(&ListMedicinesRequest) -> ListMedicinesResponse = stock::list_medicines;
        report_stock(&ReportStockRequest) -> ReportStockResponse = stock::report;
        preview_stock(&PreviewStockRequest) -> PreviewStockResponse = stock::preview;
        list_stock(&ListStockRequest) -> ListStockResponse = stock::list;
        get_shortages(&GetShortagesRequest) -> GetShortagesResponse = stock::shortages;
        search_pharmacies(&SearchPharmaciesRequest) -> SearchPharmaciesResponse = stock::search;
        enter_line(&EnterLineRequest) -> LineResponse = lines::enter;
        get_line(&GetLineRequest) -> LineResponse = lines::get;
        list_lines(&ListLinesRequest) -> ListLinesResponse = lines::list;
        reserve_line(&ReserveLineRequest) -> LineResponse = lines::reserve;
        release_line(&ReleaseLineRequest) -> LineResponse = lines::release;
        dispense_line(&DispenseLineRequest) -> LineResponse = lines::dispense;
        undo_dispense(&UndoDispenseRequest) -> LineResponse = lines::undo_dispense;
        cancel_line(&CancelLineRequest) -> LineResponse = lines::cancel;
    }

    async fn stream_stock(
        &self,
        request: Request<Streaming<v1::ReportStockRequest>>,
    ) -> Result<Response<Self::StreamStockStream>, Status> {
        let rate_limit_key = streams::rate_limit_key(&request);
        let (call, reports) = self.0.begin(request)?;
        let report = |gateway: Arc<GatewayState>, call, input| async move {
            stock::report(&gateway, &call, &input).await
        };
        call.respond(open(&self.0, call, rate_limit_key, reports, report))
    }
}

/// Resolves a request's `clave`. The error does not repeat it, so that it cannot reach a log.
fn resolve_clave(view: &View, input: &str) -> Result<MedicineId, ApiError> {
    let clave = medicine::parse_clave("clave", input)?;
    Ok(view.resolve_clave(clave).ok_or(Rejection::UnknownMedicine)?)
}
