// This file is @generated from proto/.
calls! {
    account_service_client::AccountServiceClient {
        invite_accounts(InviteAccountsRequest) -> InviteAccountsResponse = "/cupo.v1.AccountService/InviteAccounts";
        reinvite_account(ReinviteAccountRequest) -> AccountResponse = "/cupo.v1.AccountService/ReinviteAccount";
        revoke_account(RevokeAccountRequest) -> AccountResponse = "/cupo.v1.AccountService/RevokeAccount";
        set_account_job(SetAccountJobRequest) -> AccountResponse = "/cupo.v1.AccountService/SetAccountJob";
        set_account_permissions(SetAccountPermissionsRequest) -> AccountResponse = "/cupo.v1.AccountService/SetAccountPermissions";
        take_permission(TakePermissionRequest) -> AccountResponse = "/cupo.v1.AccountService/TakePermission";
        end_taken_permission(EndTakenPermissionRequest) -> AccountResponse = "/cupo.v1.AccountService/EndTakenPermission";
        list_accounts(ListAccountsRequest) -> ListAccountsResponse = "/cupo.v1.AccountService/ListAccounts";
        get_invitation(GetInvitationRequest) -> GetInvitationResponse = "/cupo.v1.AccountService/GetInvitation";
        accept_invitation(AcceptInvitationRequest) -> AccountSession = "/cupo.v1.AccountService/AcceptInvitation";
        sign_in_to_account(SignInToAccountRequest) -> AccountSession = "/cupo.v1.AccountService/SignInToAccount";
    }
    catalogue_service_client::CatalogueServiceClient {
        import_facilities(ImportFacilitiesRequest) -> ImportFacilitiesResponse = "/cupo.v1.CatalogueService/ImportFacilities";
        list_facilities(ListFacilitiesRequest) -> ListFacilitiesResponse = "/cupo.v1.CatalogueService/ListFacilities";
        get_facility(GetFacilityRequest) -> GetFacilityResponse = "/cupo.v1.CatalogueService/GetFacility";
        search_locations(SearchLocationsRequest) -> SearchLocationsResponse = "/cupo.v1.CatalogueService/SearchLocations";
        edit_facility(EditFacilityRequest) -> ChangeResponse = "/cupo.v1.CatalogueService/EditFacility";
        close_facility(CloseFacilityRequest) -> ChangeResponse = "/cupo.v1.CatalogueService/CloseFacility";
        merge_facility(MergeFacilityRequest) -> ChangeResponse = "/cupo.v1.CatalogueService/MergeFacility";
        add_facility_service(AddFacilityServiceRequest) -> ChangeResponse = "/cupo.v1.CatalogueService/AddFacilityService";
        set_service_preparation(SetServicePreparationRequest) -> ChangeResponse = "/cupo.v1.CatalogueService/SetServicePreparation";
        close_facility_service(CloseFacilityServiceRequest) -> ChangeResponse = "/cupo.v1.CatalogueService/CloseFacilityService";
        reopen_facility(ReopenFacilityRequest) -> ChangeResponse = "/cupo.v1.CatalogueService/ReopenFacility";
        reopen_facility_service(ReopenFacilityServiceRequest) -> ChangeResponse = "/cupo.v1.CatalogueService/ReopenFacilityService";
        set_beds(SetBedsRequest) -> ChangeResponse = "/cupo.v1.CatalogueService/SetBeds";
        confirm_capacity(ConfirmCapacityRequest) -> ChangeResponse = "/cupo.v1.CatalogueService/ConfirmCapacity";
        publish_envelope_key(PublishEnvelopeKeyRequest) -> ChangeResponse = "/cupo.v1.CatalogueService/PublishEnvelopeKey";
        suspend_intake(SuspendIntakeRequest) -> ChangeResponse = "/cupo.v1.CatalogueService/SuspendIntake";
        resume_intake(ResumeIntakeRequest) -> ChangeResponse = "/cupo.v1.CatalogueService/ResumeIntake";
        put_institution(PutInstitutionRequest) -> ChangeResponse = "/cupo.v1.CatalogueService/PutInstitution";
        list_institutions(ListInstitutionsRequest) -> ListInstitutionsResponse = "/cupo.v1.CatalogueService/ListInstitutions";
    }
    access_service_client::AccessServiceClient {
        get_caller(GetCallerRequest) -> GetCallerResponse = "/cupo.v1.AccessService/GetCaller";
        get_sign_in_page(GetSignInPageRequest) -> GetSignInPageResponse = "/cupo.v1.AccessService/GetSignInPage";
        send_sign_in_code(SendSignInCodeRequest) -> SendSignInCodeResponse = "/cupo.v1.AccessService/SendSignInCode";
        sign_in(SignInRequest) -> SignInResponse = "/cupo.v1.AccessService/SignIn";
        renew_session(RenewSessionRequest) -> RenewSessionResponse = "/cupo.v1.AccessService/RenewSession";
        list_sessions(ListSessionsRequest) -> ListSessionsResponse = "/cupo.v1.AccessService/ListSessions";
        revoke_session(RevokeSessionRequest) -> ChangeResponse = "/cupo.v1.AccessService/RevokeSession";
        revoke_all_sessions(RevokeAllSessionsRequest) -> ChangeResponse = "/cupo.v1.AccessService/RevokeAllSessions";
        end_logins(EndLoginsRequest) -> ChangeResponse = "/cupo.v1.AccessService/EndLogins";
        share_calendar(ShareCalendarRequest) -> ShareCalendarResponse = "/cupo.v1.AccessService/ShareCalendar";
        end_calendar(EndCalendarRequest) -> ChangeResponse = "/cupo.v1.AccessService/EndCalendar";
        get_calendar(GetCalendarRequest) -> GetCalendarResponse = "/cupo.v1.AccessService/GetCalendar";
        get_calendar_entry(GetCalendarEntryRequest) -> GetCalendarEntryResponse = "/cupo.v1.AccessService/GetCalendarEntry";
    }
    people_service_client::PeopleServiceClient {
        register_person(RegisterPersonRequest) -> PersonResponse = "/cupo.v1.PeopleService/RegisterPerson";
        link_person(LinkPersonRequest) -> PersonResponse = "/cupo.v1.PeopleService/LinkPerson";
        unlink_person(UnlinkPersonRequest) -> PersonResponse = "/cupo.v1.PeopleService/UnlinkPerson";
        merge_persons(MergePersonsRequest) -> PersonResponse = "/cupo.v1.PeopleService/MergePersons";
        erase_person(ErasePersonRequest) -> ErasePersonResponse = "/cupo.v1.PeopleService/ErasePerson";
        record_death(RecordDeathRequest) -> PersonResponse = "/cupo.v1.PeopleService/RecordDeath";
        add_representative(AddRepresentativeRequest) -> PersonResponse = "/cupo.v1.PeopleService/AddRepresentative";
        remove_representative(RemoveRepresentativeRequest) -> PersonResponse = "/cupo.v1.PeopleService/RemoveRepresentative";
        get_person(GetPersonRequest) -> GetPersonResponse = "/cupo.v1.PeopleService/GetPerson";
        feed_affiliations(FeedAffiliationsRequest) -> FeedAffiliationsResponse = "/cupo.v1.PeopleService/FeedAffiliations";
        get_feeds(GetFeedsRequest) -> GetFeedsResponse = "/cupo.v1.PeopleService/GetFeeds";
        change_credential(ChangeCredentialRequest) -> ChangeCredentialResponse = "/cupo.v1.PeopleService/ChangeCredential";
        list_void_credentials(ListVoidCredentialsRequest) -> ListVoidCredentialsResponse = "/cupo.v1.PeopleService/ListVoidCredentials";
        verify(VerifyRequest) -> VerifyResponse = "/cupo.v1.PeopleService/Verify";
        verify_many(VerifyManyRequest) -> VerifyManyResponse = "/cupo.v1.PeopleService/VerifyMany";
    }
    details_service_client::DetailsServiceClient {
        put_person_details(PutPersonDetailsRequest) -> PersonResponse = "/cupo.v1.DetailsService/PutPersonDetails";
        get_person_details(GetPersonDetailsRequest) -> GetPersonDetailsResponse = "/cupo.v1.DetailsService/GetPersonDetails";
        put_case_summary(PutCaseSummaryRequest) -> ChangeResponse = "/cupo.v1.DetailsService/PutCaseSummary";
        add_referral_note(AddReferralNoteRequest) -> ChangeResponse = "/cupo.v1.DetailsService/AddReferralNote";
        get_referral_notes(GetReferralNotesRequest) -> GetReferralNotesResponse = "/cupo.v1.DetailsService/GetReferralNotes";
        get_patients(GetPatientsRequest) -> GetPatientsResponse = "/cupo.v1.DetailsService/GetPatients";
        search_patients(SearchPatientsRequest) -> SearchPatientsResponse = "/cupo.v1.DetailsService/SearchPatients";
        register_patient(RegisterPatientRequest) -> RegisterPatientResponse = "/cupo.v1.DetailsService/RegisterPatient";
        update_patient(UpdatePatientRequest) -> PersonResponse = "/cupo.v1.DetailsService/UpdatePatient";
        get_patient_profile(GetPatientProfileRequest) -> GetPatientProfileResponse = "/cupo.v1.DetailsService/GetPatientProfile";
        get_details_copies(GetDetailsCopiesRequest) -> GetDetailsCopiesResponse = "/cupo.v1.DetailsService/GetDetailsCopies";
        remove_details_copy(RemoveDetailsCopyRequest) -> ChangeResponse = "/cupo.v1.DetailsService/RemoveDetailsCopy";
    }
    audit_service_client::AuditServiceClient {
        get_head(GetHeadRequest) -> GetHeadResponse = "/cupo.v1.AuditService/GetHead";
        prove(ProveRequest) -> ProveResponse = "/cupo.v1.AuditService/Prove";
        who_saw(WhoSawRequest) -> WhoSawResponse = "/cupo.v1.AuditService/WhoSaw";
        search_events(SearchEventsRequest) -> SearchEventsResponse = "/cupo.v1.AuditService/SearchEvents";
        get_access_summary(GetAccessSummaryRequest) -> GetAccessSummaryResponse = "/cupo.v1.AuditService/GetAccessSummary";
        list_accesses(ListAccessesRequest) -> ListAccessesResponse = "/cupo.v1.AuditService/ListAccesses";
        get_findings(GetFindingsRequest) -> GetFindingsResponse = "/cupo.v1.AuditService/GetFindings";
        review_finding(ReviewFindingRequest) -> ChangeResponse = "/cupo.v1.AuditService/ReviewFinding";
    }
    medicine_service_client::MedicineServiceClient {
        import_medicines(ImportMedicinesRequest) -> ChangeResponse = "/cupo.v1.MedicineService/ImportMedicines";
        list_medicines(ListMedicinesRequest) -> ListMedicinesResponse = "/cupo.v1.MedicineService/ListMedicines";
        report_stock(ReportStockRequest) -> ReportStockResponse = "/cupo.v1.MedicineService/ReportStock";
        preview_stock(PreviewStockRequest) -> PreviewStockResponse = "/cupo.v1.MedicineService/PreviewStock";
        list_stock(ListStockRequest) -> ListStockResponse = "/cupo.v1.MedicineService/ListStock";
        enter_line(EnterLineRequest) -> LineResponse = "/cupo.v1.MedicineService/EnterLine";
        get_line(GetLineRequest) -> LineResponse = "/cupo.v1.MedicineService/GetLine";
        list_lines(ListLinesRequest) -> ListLinesResponse = "/cupo.v1.MedicineService/ListLines";
        search_pharmacies(SearchPharmaciesRequest) -> SearchPharmaciesResponse = "/cupo.v1.MedicineService/SearchPharmacies";
        reserve_line(ReserveLineRequest) -> LineResponse = "/cupo.v1.MedicineService/ReserveLine";
        release_line(ReleaseLineRequest) -> LineResponse = "/cupo.v1.MedicineService/ReleaseLine";
        dispense_line(DispenseLineRequest) -> LineResponse = "/cupo.v1.MedicineService/DispenseLine";
        undo_dispense(UndoDispenseRequest) -> LineResponse = "/cupo.v1.MedicineService/UndoDispense";
        cancel_line(CancelLineRequest) -> LineResponse = "/cupo.v1.MedicineService/CancelLine";
        get_shortages(GetShortagesRequest) -> GetShortagesResponse = "/cupo.v1.MedicineService/GetShortages";
    }
    policy_service_client::PolicyServiceClient {
        put_policy(PutPolicyRequest) -> PutPolicyResponse = "/cupo.v1.PolicyService/PutPolicy";
        get_policy(GetPolicyRequest) -> GetPolicyResponse = "/cupo.v1.PolicyService/GetPolicy";
        enter_order(EnterOrderRequest) -> EnterOrderResponse = "/cupo.v1.PolicyService/EnterOrder";
        countersign_order(CountersignOrderRequest) -> OrderChangeResponse = "/cupo.v1.PolicyService/CountersignOrder";
        end_order(EndOrderRequest) -> OrderChangeResponse = "/cupo.v1.PolicyService/EndOrder";
        list_orders(ListOrdersRequest) -> ListOrdersResponse = "/cupo.v1.PolicyService/ListOrders";
        justify(JustifyRequest) -> JustifyResponse = "/cupo.v1.PolicyService/Justify";
        list_justifications(ListJustificationsRequest) -> ListJustificationsResponse = "/cupo.v1.PolicyService/ListJustifications";
    }
    change_service_client::ChangeServiceClient {
        preview_change(PreviewChangeRequest) -> PreviewChangeResponse = "/cupo.v1.ChangeService/PreviewChange";
        start_change(StartChangeRequest) -> ChangeResponse = "/cupo.v1.ChangeService/StartChange";
        list_changes(ListChangesRequest) -> ListChangesResponse = "/cupo.v1.ChangeService/ListChanges";
        undo_change(UndoChangeRequest) -> UndoChangeResponse = "/cupo.v1.ChangeService/UndoChange";
    }
    backup_service_client::BackupServiceClient {
        get_backup_status(GetBackupStatusRequest) -> GetBackupStatusResponse = "/cupo.v1.BackupService/GetBackupStatus";
        list_backups(ListBackupsRequest) -> ListBackupsResponse = "/cupo.v1.BackupService/ListBackups";
        verify_backup(VerifyBackupRequest) -> VerifyBackupResponse = "/cupo.v1.BackupService/VerifyBackup";
        list_recovery_items(ListRecoveryItemsRequest) -> ListRecoveryItemsResponse = "/cupo.v1.BackupService/ListRecoveryItems";
        settle_recovery_item(SettleRecoveryItemRequest) -> ChangeResponse = "/cupo.v1.BackupService/SettleRecoveryItem";
        report_lost_booking(ReportLostBookingRequest) -> ReportLostBookingResponse = "/cupo.v1.BackupService/ReportLostBooking";
    }
    staff_service_client::StaffServiceClient {
        put_display_name(PutDisplayNameRequest) -> ChangeResponse = "/cupo.v1.StaffService/PutDisplayName";
        get_display_names(GetDisplayNamesRequest) -> GetDisplayNamesResponse = "/cupo.v1.StaffService/GetDisplayNames";
    }
    booking_service_client::BookingServiceClient {
        search_places(SearchPlacesRequest) -> SearchPlacesResponse = "/cupo.v1.BookingService/SearchPlaces";
        create_hold(CreateHoldRequest) -> GrantResponse = "/cupo.v1.BookingService/CreateHold";
        book(BookRequest) -> GrantResponse = "/cupo.v1.BookingService/Book";
        confirm_hold(ConfirmHoldRequest) -> ChangeResponse = "/cupo.v1.BookingService/ConfirmHold";
        release_hold(ReleaseHoldRequest) -> ChangeResponse = "/cupo.v1.BookingService/ReleaseHold";
        extend_hold(ExtendHoldRequest) -> ExtendHoldResponse = "/cupo.v1.BookingService/ExtendHold";
        book_series(BookSeriesRequest) -> BookSeriesResponse = "/cupo.v1.BookingService/BookSeries";
        cancel_series(CancelSeriesRequest) -> SeriesResponse = "/cupo.v1.BookingService/CancelSeries";
        transfer_series(TransferSeriesRequest) -> SeriesResponse = "/cupo.v1.BookingService/TransferSeries";
        import_appointments(ImportAppointmentsRequest) -> ImportAppointmentsResponse = "/cupo.v1.BookingService/ImportAppointments";
        get_appointment_imports(GetAppointmentImportsRequest) -> GetAppointmentImportsResponse = "/cupo.v1.BookingService/GetAppointmentImports";
        undo_appointment_import(UndoAppointmentImportRequest) -> UndoAppointmentImportResponse = "/cupo.v1.BookingService/UndoAppointmentImport";
        list_my_bookings(ListMyBookingsRequest) -> ListMyBookingsResponse = "/cupo.v1.BookingService/ListMyBookings";
        get_practitioner_day(GetPractitionerDayRequest) -> GetPractitionerDayResponse = "/cupo.v1.BookingService/GetPractitionerDay";
        confirm_attendance(ConfirmAttendanceRequest) -> ChangeResponse = "/cupo.v1.BookingService/ConfirmAttendance";
        set_modality(SetModalityRequest) -> ChangeResponse = "/cupo.v1.BookingService/SetModality";
        join_video_visit(JoinVideoVisitRequest) -> ChangeResponse = "/cupo.v1.BookingService/JoinVideoVisit";
        join_waiting_list(JoinWaitingListRequest) -> ChangeResponse = "/cupo.v1.BookingService/JoinWaitingList";
        leave_waiting_list(LeaveWaitingListRequest) -> ChangeResponse = "/cupo.v1.BookingService/LeaveWaitingList";
        get_waiting_list(GetWaitingListRequest) -> GetWaitingListResponse = "/cupo.v1.BookingService/GetWaitingList";
        cancel_booking(CancelBookingRequest) -> ChangeResponse = "/cupo.v1.BookingService/CancelBooking";
        transfer_booking(TransferBookingRequest) -> GrantResponse = "/cupo.v1.BookingService/TransferBooking";
        exchange_bookings(ExchangeBookingsRequest) -> ChangeResponse = "/cupo.v1.BookingService/ExchangeBookings";
        record_arrival(RecordArrivalRequest) -> ChangeResponse = "/cupo.v1.BookingService/RecordArrival";
        record_discharge(RecordDischargeRequest) -> ChangeResponse = "/cupo.v1.BookingService/RecordDischarge";
        record_fulfilment(RecordFulfilmentRequest) -> ChangeResponse = "/cupo.v1.BookingService/RecordFulfilment";
        record_no_show(RecordNoShowRequest) -> ChangeResponse = "/cupo.v1.BookingService/RecordNoShow";
        correct_booking(CorrectBookingRequest) -> ChangeResponse = "/cupo.v1.BookingService/CorrectBooking";
        dispute_booking(DisputeBookingRequest) -> ChangeResponse = "/cupo.v1.BookingService/DisputeBooking";
        get_current_booking(GetCurrentBookingRequest) -> GetBookingResponse = "/cupo.v1.BookingService/GetCurrentBooking";
        get_booking(GetBookingRequest) -> GetBookingResponse = "/cupo.v1.BookingService/GetBooking";
        get_stranded_bookings(GetStrandedBookingsRequest) -> GetStrandedBookingsResponse = "/cupo.v1.BookingService/GetStrandedBookings";
        list_bookings(ListBookingsRequest) -> ListBookingsResponse = "/cupo.v1.BookingService/ListBookings";
        list_booking_history(ListBookingHistoryRequest) -> ListBookingHistoryResponse = "/cupo.v1.BookingService/ListBookingHistory";
        attach_envelope(AttachEnvelopeRequest) -> ChangeResponse = "/cupo.v1.BookingService/AttachEnvelope";
        release_envelope(ReleaseEnvelopeRequest) -> ReleaseEnvelopeResponse = "/cupo.v1.BookingService/ReleaseEnvelope";
        shred_envelope(ShredEnvelopeRequest) -> ChangeResponse = "/cupo.v1.BookingService/ShredEnvelope";
        look_up_request(LookUpRequestRequest) -> LookUpRequestResponse = "/cupo.v1.BookingService/LookUpRequest";
        resolve_request(ResolveRequestRequest) -> LookUpRequestResponse = "/cupo.v1.BookingService/ResolveRequest";
    }
    capacity_service_client::CapacityServiceClient {
        report_capacity(ReportCapacityRequest) -> ReportCapacityResponse = "/cupo.v1.CapacityService/ReportCapacity";
        report_presence(ReportPresenceRequest) -> ReportPresenceResponse = "/cupo.v1.CapacityService/ReportPresence";
        get_capacity(GetCapacityRequest) -> GetCapacityResponse = "/cupo.v1.CapacityService/GetCapacity";
        list_capacities(ListCapacitiesRequest) -> ListCapacitiesResponse = "/cupo.v1.CapacityService/ListCapacities";
        publish_schedule(PublishScheduleRequest) -> ScheduleResponse = "/cupo.v1.CapacityService/PublishSchedule";
        except_schedule(ExceptScheduleRequest) -> ScheduleResponse = "/cupo.v1.CapacityService/ExceptSchedule";
        import_absences(ImportAbsencesRequest) -> ScheduleResponse = "/cupo.v1.CapacityService/ImportAbsences";
        recompute_schedule(RecomputeScheduleRequest) -> ScheduleResponse = "/cupo.v1.CapacityService/RecomputeSchedule";
        get_schedules(GetSchedulesRequest) -> GetSchedulesResponse = "/cupo.v1.CapacityService/GetSchedules";
        publish_agenda(PublishAgendaRequest) -> PublishAgendaResponse = "/cupo.v1.CapacityService/PublishAgenda";
        block_slots(BlockSlotsRequest) -> ChangeResponse = "/cupo.v1.CapacityService/BlockSlots";
        withdraw_agenda(WithdrawAgendaRequest) -> ChangeResponse = "/cupo.v1.CapacityService/WithdrawAgenda";
        list_slots(ListSlotsRequest) -> ListSlotsResponse = "/cupo.v1.CapacityService/ListSlots";
    }
    clinic_service_client::ClinicServiceClient {
        set_consultation(SetConsultationRequest) -> ChangeResponse = "/cupo.v1.ClinicService/SetConsultation";
        close_day(CloseDayRequest) -> CloseDayResponse = "/cupo.v1.ClinicService/CloseDay";
        set_visit_messages(SetVisitMessagesRequest) -> ChangeResponse = "/cupo.v1.ClinicService/SetVisitMessages";
        list_pending_series(ListPendingSeriesRequest) -> ListPendingSeriesResponse = "/cupo.v1.ClinicService/ListPendingSeries";
        cancel_pending_visits(CancelPendingVisitsRequest) -> ChangeResponse = "/cupo.v1.ClinicService/CancelPendingVisits";
    }
    cluster_service_client::ClusterServiceClient {
        get_status(GetStatusRequest) -> GetStatusResponse = "/cupo.v1.ClusterService/GetStatus";
        list_members(ListMembersRequest) -> ListMembersResponse = "/cupo.v1.ClusterService/ListMembers";
        initialize(InitializeRequest) -> MembershipResponse = "/cupo.v1.ClusterService/Initialize";
        join(JoinRequest) -> MembershipResponse = "/cupo.v1.ClusterService/Join";
        replace(ReplaceRequest) -> MembershipResponse = "/cupo.v1.ClusterService/Replace";
        remove(RemoveRequest) -> MembershipResponse = "/cupo.v1.ClusterService/Remove";
        add_read_replica(AddReadReplicaRequest) -> MembershipResponse = "/cupo.v1.ClusterService/AddReadReplica";
        promote(PromoteRequest) -> MembershipResponse = "/cupo.v1.ClusterService/Promote";
        drain(DrainRequest) -> MembershipResponse = "/cupo.v1.ClusterService/Drain";
        undrain(UndrainRequest) -> MembershipResponse = "/cupo.v1.ClusterService/Undrain";
        transfer_leadership(TransferLeadershipRequest) -> MembershipResponse = "/cupo.v1.ClusterService/TransferLeadership";
        confirm_time(ConfirmTimeRequest) -> ConfirmTimeResponse = "/cupo.v1.ClusterService/ConfirmTime";
        upgrade(UpgradeRequest) -> UpgradeResponse = "/cupo.v1.ClusterService/Upgrade";
        save_snapshot(SaveSnapshotRequest) -> SaveSnapshotResponse = "/cupo.v1.ClusterService/SaveSnapshot";
        verify_snapshot(VerifySnapshotRequest) -> VerifySnapshotResponse = "/cupo.v1.ClusterService/VerifySnapshot";
    }
    consent_service_client::ConsentServiceClient {
        grant_consent(GrantConsentRequest) -> GrantConsentResponse = "/cupo.v1.ConsentService/GrantConsent";
        revoke_consent(RevokeConsentRequest) -> WithdrawalResponse = "/cupo.v1.ConsentService/RevokeConsent";
        get_permissions(GetPermissionsRequest) -> GetPermissionsResponse = "/cupo.v1.ConsentService/GetPermissions";
        answer_consent_request(AnswerConsentRequestRequest) -> AnswerConsentRequestResponse = "/cupo.v1.ConsentService/AnswerConsentRequest";
        decide_booking(DecideBookingRequest) -> WithdrawalResponse = "/cupo.v1.ConsentService/DecideBooking";
        get_consent(GetConsentRequest) -> GetConsentResponse = "/cupo.v1.ConsentService/GetConsent";
        countersign_consent(CountersignConsentRequest) -> ChangeResponse = "/cupo.v1.ConsentService/CountersignConsent";
        dispute_consent(DisputeConsentRequest) -> WithdrawalResponse = "/cupo.v1.ConsentService/DisputeConsent";
        list_consent_disputes(ListConsentDisputesRequest) -> ListConsentDisputesResponse = "/cupo.v1.ConsentService/ListConsentDisputes";
        close_consent_dispute(CloseConsentDisputeRequest) -> ChangeResponse = "/cupo.v1.ConsentService/CloseConsentDispute";
    }
    debug_service_client::DebugServiceClient {
        get_log_level(GetLogLevelRequest) -> LogLevelResponse = "/cupo.v1.DebugService/GetLogLevel";
        set_log_level(SetLogLevelRequest) -> LogLevelResponse = "/cupo.v1.DebugService/SetLogLevel";
        get_diagnostics(GetDiagnosticsRequest) -> GetDiagnosticsResponse = "/cupo.v1.DebugService/GetDiagnostics";
    }
    document_service_client::DocumentServiceClient {
        publish_document(PublishDocumentRequest) -> DocumentResponse = "/cupo.v1.DocumentService/PublishDocument";
        remove_document(RemoveDocumentRequest) -> ChangeResponse = "/cupo.v1.DocumentService/RemoveDocument";
        get_documents(GetDocumentsRequest) -> GetDocumentsResponse = "/cupo.v1.DocumentService/GetDocuments";
        request_document(RequestDocumentRequest) -> DocumentRequestResponse = "/cupo.v1.DocumentService/RequestDocument";
        get_document_request(GetDocumentRequestRequest) -> DocumentRequestResponse = "/cupo.v1.DocumentService/GetDocumentRequest";
        list_document_requests(ListDocumentRequestsRequest) -> ListDocumentRequestsResponse = "/cupo.v1.DocumentService/ListDocumentRequests";
        send_document(SendDocumentRequest) -> DocumentRequestResponse = "/cupo.v1.DocumentService/SendDocument";
        fetch_document(FetchDocumentRequest) -> FetchDocumentResponse = "/cupo.v1.DocumentService/FetchDocument";
        decline_document(DeclineDocumentRequest) -> DocumentRequestResponse = "/cupo.v1.DocumentService/DeclineDocument";
        close_document_request(CloseDocumentRequestRequest) -> ChangeResponse = "/cupo.v1.DocumentService/CloseDocumentRequest";
        start_upload(StartUploadRequest) -> UploadResponse = "/cupo.v1.DocumentService/StartUpload";
        upload_part(UploadPartRequest) -> UploadResponse = "/cupo.v1.DocumentService/UploadPart";
        finish_upload(FinishUploadRequest) -> AttachmentResponse = "/cupo.v1.DocumentService/FinishUpload";
        cancel_upload(CancelUploadRequest) -> UploadResponse = "/cupo.v1.DocumentService/CancelUpload";
        get_attachment(GetAttachmentRequest) -> AttachmentResponse = "/cupo.v1.DocumentService/GetAttachment";
        get_attachments(GetAttachmentsRequest) -> GetAttachmentsResponse = "/cupo.v1.DocumentService/GetAttachments";
        download_attachment(DownloadAttachmentRequest) -> DownloadAttachmentResponse = "/cupo.v1.DocumentService/DownloadAttachment";
        release_attachment(ReleaseAttachmentRequest) -> ChangeResponse = "/cupo.v1.DocumentService/ReleaseAttachment";
        remove_attachment(RemoveAttachmentRequest) -> ChangeResponse = "/cupo.v1.DocumentService/RemoveAttachment";
    }
    duplicate_service_client::DuplicateServiceClient {
        list_duplicates(ListDuplicatesRequest) -> ListDuplicatesResponse = "/cupo.v1.DuplicateService/ListDuplicates";
        compare_patients(ComparePatientsRequest) -> PatientPair = "/cupo.v1.DuplicateService/ComparePatients";
        merge_patients(MergePatientsRequest) -> PersonResponse = "/cupo.v1.DuplicateService/MergePatients";
        mark_different(MarkDifferentRequest) -> ChangeResponse = "/cupo.v1.DuplicateService/MarkDifferent";
        list_merges(ListMergesRequest) -> ListMergesResponse = "/cupo.v1.DuplicateService/ListMerges";
        get_merge(GetMergeRequest) -> PatientMerge = "/cupo.v1.DuplicateService/GetMerge";
        undo_merge(UndoMergeRequest) -> PersonResponse = "/cupo.v1.DuplicateService/UndoMerge";
        list_identity_requests(ListIdentityRequestsRequest) -> ListIdentityRequestsResponse = "/cupo.v1.DuplicateService/ListIdentityRequests";
        answer_identity_request(AnswerIdentityRequestRequest) -> PersonResponse = "/cupo.v1.DuplicateService/AnswerIdentityRequest";
    }
    health_service_client::HealthServiceClient {
        get_health(GetHealthRequest) -> GetHealthResponse = "/cupo.v1.HealthService/GetHealth";
        get_metrics(GetMetricsRequest) -> GetMetricsResponse = "/cupo.v1.HealthService/GetMetrics";
    }
    incident_service_client::IncidentServiceClient {
        create_incident(CreateIncidentRequest) -> IncidentResponse = "/cupo.v1.IncidentService/CreateIncident";
        add_incident_patients(AddIncidentPatientsRequest) -> IncidentResponse = "/cupo.v1.IncidentService/AddIncidentPatients";
        cancel_incident(CancelIncidentRequest) -> IncidentResponse = "/cupo.v1.IncidentService/CancelIncident";
        decline_casualties(DeclineCasualtiesRequest) -> DeclineCasualtiesResponse = "/cupo.v1.IncidentService/DeclineCasualties";
        identify_patient(IdentifyPatientRequest) -> ChangeResponse = "/cupo.v1.IncidentService/IdentifyPatient";
        undo_identification(UndoIdentificationRequest) -> UndoResponse = "/cupo.v1.IncidentService/UndoIdentification";
        get_incident(GetIncidentRequest) -> IncidentResponse = "/cupo.v1.IncidentService/GetIncident";
        list_incidents(ListIncidentsRequest) -> ListIncidentsResponse = "/cupo.v1.IncidentService/ListIncidents";
    }
    message_service_client::MessageServiceClient {
        list_deliveries(ListDeliveriesRequest) -> ListDeliveriesResponse = "/cupo.v1.MessageService/ListDeliveries";
        send_test_message(SendTestMessageRequest) -> SendTestMessageResponse = "/cupo.v1.MessageService/SendTestMessage";
        record_call(RecordCallRequest) -> ChangeResponse = "/cupo.v1.MessageService/RecordCall";
        get_linked_booking(GetLinkedBookingRequest) -> GetLinkedBookingResponse = "/cupo.v1.MessageService/GetLinkedBooking";
        answer_link(AnswerLinkRequest) -> ChangeResponse = "/cupo.v1.MessageService/AnswerLink";
        get_linked_times(GetLinkedTimesRequest) -> GetLinkedTimesResponse = "/cupo.v1.MessageService/GetLinkedTimes";
        move_linked_booking(MoveLinkedBookingRequest) -> MoveLinkedBookingResponse = "/cupo.v1.MessageService/MoveLinkedBooking";
        send_code(SendCodeRequest) -> SendCodeResponse = "/cupo.v1.MessageService/SendCode";
        confirm_phone(ConfirmPhoneRequest) -> PersonResponse = "/cupo.v1.MessageService/ConfirmPhone";
    }
    occupancy_service_client::OccupancyServiceClient {
        get_occupancy(GetOccupancyRequest) -> GetOccupancyResponse = "/cupo.v1.OccupancyService/GetOccupancy";
        get_occupancy_history(GetOccupancyHistoryRequest) -> GetOccupancyHistoryResponse = "/cupo.v1.OccupancyService/GetOccupancyHistory";
    }
    offline_service_client::OfflineServiceClient {
        put_offline_device(PutOfflineDeviceRequest) -> ChangeResponse = "/cupo.v1.OfflineService/PutOfflineDevice";
        get_offline_devices(GetOfflineDevicesRequest) -> GetOfflineDevicesResponse = "/cupo.v1.OfflineService/GetOfflineDevices";
        get_offline_status(GetOfflineStatusRequest) -> GetOfflineStatusResponse = "/cupo.v1.OfflineService/GetOfflineStatus";
        send_offline_entry(SendOfflineEntryRequest) -> SendOfflineEntryResponse = "/cupo.v1.OfflineService/SendOfflineEntry";
        get_offline_conflicts(GetOfflineConflictsRequest) -> GetOfflineConflictsResponse = "/cupo.v1.OfflineService/GetOfflineConflicts";
        settle_offline_conflict(SettleOfflineConflictRequest) -> ChangeResponse = "/cupo.v1.OfflineService/SettleOfflineConflict";
    }
    referral_service_client::ReferralServiceClient {
        create_referral(CreateReferralRequest) -> ReferralChangeResponse = "/cupo.v1.ReferralService/CreateReferral";
        assess_need(AssessNeedRequest) -> AssessNeedResponse = "/cupo.v1.ReferralService/AssessNeed";
        triage_referral(TriageReferralRequest) -> ReferralChangeResponse = "/cupo.v1.ReferralService/TriageReferral";
        suggest_triage(SuggestTriageRequest) -> SuggestTriageResponse = "/cupo.v1.ReferralService/SuggestTriage";
        get_referral(GetReferralRequest) -> GetReferralResponse = "/cupo.v1.ReferralService/GetReferral";
        list_referral_history(ListReferralHistoryRequest) -> ListReferralHistoryResponse = "/cupo.v1.ReferralService/ListReferralHistory";
        list_referrals(ListReferralsRequest) -> ListReferralsResponse = "/cupo.v1.ReferralService/ListReferrals";
        answer_offer(AnswerOfferRequest) -> ReferralChangeResponse = "/cupo.v1.ReferralService/AnswerOffer";
        acknowledge_referral(AcknowledgeReferralRequest) -> ReferralChangeResponse = "/cupo.v1.ReferralService/AcknowledgeReferral";
        advance_referral(AdvanceReferralRequest) -> ReferralChangeResponse = "/cupo.v1.ReferralService/AdvanceReferral";
        redirect_referral(RedirectReferralRequest) -> ReferralChangeResponse = "/cupo.v1.ReferralService/RedirectReferral";
        set_referral_pathway(SetReferralPathwayRequest) -> ReferralChangeResponse = "/cupo.v1.ReferralService/SetReferralPathway";
        close_referral(CloseReferralRequest) -> ReferralChangeResponse = "/cupo.v1.ReferralService/CloseReferral";
        reopen_referral(ReopenReferralRequest) -> ReferralChangeResponse = "/cupo.v1.ReferralService/ReopenReferral";
        undo_referral_death(UndoReferralDeathRequest) -> UndoResponse = "/cupo.v1.ReferralService/UndoReferralDeath";
        return_referral(ReturnReferralRequest) -> ReferralChangeResponse = "/cupo.v1.ReferralService/ReturnReferral";
        list_offers(ListOffersRequest) -> ListOffersResponse = "/cupo.v1.ReferralService/ListOffers";
        list_returns(ListReturnsRequest) -> ListReturnsResponse = "/cupo.v1.ReferralService/ListReturns";
        get_emergency_queue(GetEmergencyQueueRequest) -> GetEmergencyQueueResponse = "/cupo.v1.ReferralService/GetEmergencyQueue";
        set_emergency_rate(SetEmergencyRateRequest) -> ChangeResponse = "/cupo.v1.ReferralService/SetEmergencyRate";
        set_intake(SetIntakeRequest) -> ChangeResponse = "/cupo.v1.ReferralService/SetIntake";
    }
    regulation_service_client::RegulationServiceClient {
        set_regulation_centre(SetRegulationCentreRequest) -> ChangeResponse = "/cupo.v1.RegulationService/SetRegulationCentre";
        get_regulation_centre(GetRegulationCentreRequest) -> GetRegulationCentreResponse = "/cupo.v1.RegulationService/GetRegulationCentre";
        change_shift_notes(ChangeShiftNotesRequest) -> ChangeResponse = "/cupo.v1.RegulationService/ChangeShiftNotes";
        list_cases(ListCasesRequest) -> ListCasesResponse = "/cupo.v1.RegulationService/ListCases";
        assign_case(AssignCaseRequest) -> ChangeResponse = "/cupo.v1.RegulationService/AssignCase";
        record_case_call(RecordCaseCallRequest) -> ChangeResponse = "/cupo.v1.RegulationService/RecordCaseCall";
        search_destinations(SearchDestinationsRequest) -> SearchDestinationsResponse = "/cupo.v1.RegulationService/SearchDestinations";
        list_hospital_statuses(ListHospitalStatusesRequest) -> ListHospitalStatusesResponse = "/cupo.v1.RegulationService/ListHospitalStatuses";
    }
    report_service_client::ReportServiceClient {
        get_report(GetReportRequest) -> GetReportResponse = "/cupo.v1.ReportService/GetReport";
        get_comparison(GetComparisonRequest) -> GetComparisonResponse = "/cupo.v1.ReportService/GetComparison";
        get_statement(GetStatementRequest) -> GetStatementResponse = "/cupo.v1.ReportService/GetStatement";
        list_statement_lines(ListStatementLinesRequest) -> ListStatementLinesResponse = "/cupo.v1.ReportService/ListStatementLines";
    }
    settings_service_client::SettingsServiceClient {
        get_settings(GetSettingsRequest) -> GetSettingsResponse = "/cupo.v1.SettingsService/GetSettings";
        reload_settings(ReloadSettingsRequest) -> ReloadSettingsResponse = "/cupo.v1.SettingsService/ReloadSettings";
        change_shared_settings(ChangeSharedSettingsRequest) -> ChangeSharedSettingsResponse = "/cupo.v1.SettingsService/ChangeSharedSettings";
        get_identity_keys(GetIdentityKeysRequest) -> GetIdentityKeysResponse = "/cupo.v1.SettingsService/GetIdentityKeys";
        put_identity_keys(PutIdentityKeysRequest) -> PutIdentityKeysResponse = "/cupo.v1.SettingsService/PutIdentityKeys";
    }
    study_service_client::StudyServiceClient {
        search_study_slots(SearchStudySlotsRequest) -> SearchStudySlotsResponse = "/cupo.v1.StudyService/SearchStudySlots";
        book_study(BookStudyRequest) -> StudyResponse = "/cupo.v1.StudyService/BookStudy";
        cancel_study(CancelStudyRequest) -> ChangeResponse = "/cupo.v1.StudyService/CancelStudy";
        get_study(GetStudyRequest) -> StudyResponse = "/cupo.v1.StudyService/GetStudy";
        list_studies(ListStudiesRequest) -> ListStudiesResponse = "/cupo.v1.StudyService/ListStudies";
    }
    transfer_service_client::TransferServiceClient {
        get_on_call(GetOnCallRequest) -> GetOnCallResponse = "/cupo.v1.TransferService/GetOnCall";
        put_on_call(PutOnCallRequest) -> ChangeResponse = "/cupo.v1.TransferService/PutOnCall";
        get_alert(GetAlertRequest) -> GetAlertResponse = "/cupo.v1.TransferService/GetAlert";
        acknowledge_alert(AcknowledgeAlertRequest) -> ChangeResponse = "/cupo.v1.TransferService/AcknowledgeAlert";
        put_crew(PutCrewRequest) -> ChangeResponse = "/cupo.v1.TransferService/PutCrew";
        get_crew_link(GetCrewLinkRequest) -> GetCrewLinkResponse = "/cupo.v1.TransferService/GetCrewLink";
        get_transfer(GetTransferRequest) -> GetTransferResponse = "/cupo.v1.TransferService/GetTransfer";
        report_transfer(ReportTransferRequest) -> ChangeResponse = "/cupo.v1.TransferService/ReportTransfer";
    }
}
wire! {
    AcceptInvitationRequest,
    AccountResponse,
    AccountSession,
    AcknowledgeAlertRequest,
    AcknowledgeReferralRequest,
    AddFacilityServiceRequest,
    AddIncidentPatientsRequest,
    AddReadReplicaRequest,
    AddReferralNoteRequest,
    AddRepresentativeRequest,
    AdvanceReferralRequest,
    AnswerConsentRequestRequest,
    AnswerConsentRequestResponse,
    AnswerIdentityRequestRequest,
    AnswerLinkRequest,
    AnswerOfferRequest,
    AssessNeedRequest,
    AssessNeedResponse,
    AssignCaseRequest,
    AttachEnvelopeRequest,
    AttachmentResponse,
    BlockSlotsRequest,
    BookRequest,
    BookSeriesRequest,
    BookSeriesResponse,
    BookStudyRequest,
    CancelBookingRequest,
    CancelIncidentRequest,
    CancelLineRequest,
    CancelPendingVisitsRequest,
    CancelSeriesRequest,
    CancelStudyRequest,
    CancelUploadRequest,
    ChangeCredentialRequest,
    ChangeCredentialResponse,
    ChangeResponse,
    ChangeSharedSettingsRequest,
    ChangeSharedSettingsResponse,
    ChangeShiftNotesRequest,
    CloseConsentDisputeRequest,
    CloseDayRequest,
    CloseDayResponse,
    CloseDocumentRequestRequest,
    CloseFacilityRequest,
    CloseFacilityServiceRequest,
    CloseReferralRequest,
    ComparePatientsRequest,
    ConfirmAttendanceRequest,
    ConfirmCapacityRequest,
    ConfirmHoldRequest,
    ConfirmPhoneRequest,
    ConfirmTimeRequest,
    ConfirmTimeResponse,
    CorrectBookingRequest,
    CountersignConsentRequest,
    CountersignOrderRequest,
    CreateHoldRequest,
    CreateIncidentRequest,
    CreateReferralRequest,
    DecideBookingRequest,
    DeclineCasualtiesRequest,
    DeclineCasualtiesResponse,
    DeclineDocumentRequest,
    DispenseLineRequest,
    DisputeBookingRequest,
    DisputeConsentRequest,
    DocumentRequestResponse,
    DocumentResponse,
    DownloadAttachmentRequest,
    DownloadAttachmentResponse,
    DrainRequest,
    EditFacilityRequest,
    EndCalendarRequest,
    EndLoginsRequest,
    EndOrderRequest,
    EndTakenPermissionRequest,
    EnterLineRequest,
    EnterOrderRequest,
    EnterOrderResponse,
    ErasePersonRequest,
    ErasePersonResponse,
    ExceptScheduleRequest,
    ExchangeBookingsRequest,
    ExtendHoldRequest,
    ExtendHoldResponse,
    FeedAffiliationsRequest,
    FeedAffiliationsResponse,
    FetchDocumentRequest,
    FetchDocumentResponse,
    FinishUploadRequest,
    GetAccessSummaryRequest,
    GetAccessSummaryResponse,
    GetAlertRequest,
    GetAlertResponse,
    GetAppointmentImportsRequest,
    GetAppointmentImportsResponse,
    GetAttachmentRequest,
    GetAttachmentsRequest,
    GetAttachmentsResponse,
    GetBackupStatusRequest,
    GetBackupStatusResponse,
    GetBookingRequest,
    GetBookingResponse,
    GetCalendarEntryRequest,
    GetCalendarEntryResponse,
    GetCalendarRequest,
    GetCalendarResponse,
    GetCallerRequest,
    GetCallerResponse,
    GetCapacityRequest,
    GetCapacityResponse,
    GetComparisonRequest,
    GetComparisonResponse,
    GetConsentRequest,
    GetConsentResponse,
    GetCrewLinkRequest,
    GetCrewLinkResponse,
    GetCurrentBookingRequest,
    GetDetailsCopiesRequest,
    GetDetailsCopiesResponse,
    GetDiagnosticsRequest,
    GetDiagnosticsResponse,
    GetDisplayNamesRequest,
    GetDisplayNamesResponse,
    GetDocumentRequestRequest,
    GetDocumentsRequest,
    GetDocumentsResponse,
    GetEmergencyQueueRequest,
    GetEmergencyQueueResponse,
    GetFacilityRequest,
    GetFacilityResponse,
    GetFeedsRequest,
    GetFeedsResponse,
    GetFindingsRequest,
    GetFindingsResponse,
    GetHeadRequest,
    GetHeadResponse,
    GetHealthRequest,
    GetHealthResponse,
    GetIdentityKeysRequest,
    GetIdentityKeysResponse,
    GetIncidentRequest,
    GetInvitationRequest,
    GetInvitationResponse,
    GetLineRequest,
    GetLinkedBookingRequest,
    GetLinkedBookingResponse,
    GetLinkedTimesRequest,
    GetLinkedTimesResponse,
    GetLogLevelRequest,
    GetMergeRequest,
    GetMetricsRequest,
    GetMetricsResponse,
    GetOccupancyHistoryRequest,
    GetOccupancyHistoryResponse,
    GetOccupancyRequest,
    GetOccupancyResponse,
    GetOfflineConflictsRequest,
    GetOfflineConflictsResponse,
    GetOfflineDevicesRequest,
    GetOfflineDevicesResponse,
    GetOfflineStatusRequest,
    GetOfflineStatusResponse,
    GetOnCallRequest,
    GetOnCallResponse,
    GetPatientProfileRequest,
    GetPatientProfileResponse,
    GetPatientsRequest,
    GetPatientsResponse,
    GetPermissionsRequest,
    GetPermissionsResponse,
    GetPersonDetailsRequest,
    GetPersonDetailsResponse,
    GetPersonRequest,
    GetPersonResponse,
    GetPolicyRequest,
    GetPolicyResponse,
    GetPractitionerDayRequest,
    GetPractitionerDayResponse,
    GetReferralNotesRequest,
    GetReferralNotesResponse,
    GetReferralRequest,
    GetReferralResponse,
    GetRegulationCentreRequest,
    GetRegulationCentreResponse,
    GetReportRequest,
    GetReportResponse,
    GetSchedulesRequest,
    GetSchedulesResponse,
    GetSettingsRequest,
    GetSettingsResponse,
    GetShortagesRequest,
    GetShortagesResponse,
    GetSignInPageRequest,
    GetSignInPageResponse,
    GetStatementRequest,
    GetStatementResponse,
    GetStatusRequest,
    GetStatusResponse,
    GetStrandedBookingsRequest,
    GetStrandedBookingsResponse,
    GetStudyRequest,
    GetTransferRequest,
    GetTransferResponse,
    GetWaitingListRequest,
    GetWaitingListResponse,
    GrantConsentRequest,
    GrantConsentResponse,
    GrantResponse,
    IdentifyPatientRequest,
    ImportAbsencesRequest,
    ImportAppointmentsRequest,
    ImportAppointmentsResponse,
    ImportFacilitiesRequest,
    ImportFacilitiesResponse,
    ImportMedicinesRequest,
    IncidentResponse,
    InitializeRequest,
    InviteAccountsRequest,
    InviteAccountsResponse,
    JoinRequest,
    JoinVideoVisitRequest,
    JoinWaitingListRequest,
    JustifyRequest,
    JustifyResponse,
    LeaveWaitingListRequest,
    LineResponse,
    LinkPersonRequest,
    ListAccessesRequest,
    ListAccessesResponse,
    ListAccountsRequest,
    ListAccountsResponse,
    ListBackupsRequest,
    ListBackupsResponse,
    ListBookingHistoryRequest,
    ListBookingHistoryResponse,
    ListBookingsRequest,
    ListBookingsResponse,
    ListCapacitiesRequest,
    ListCapacitiesResponse,
    ListCasesRequest,
    ListCasesResponse,
    ListChangesRequest,
    ListChangesResponse,
    ListConsentDisputesRequest,
    ListConsentDisputesResponse,
    ListDeliveriesRequest,
    ListDeliveriesResponse,
    ListDocumentRequestsRequest,
    ListDocumentRequestsResponse,
    ListDuplicatesRequest,
    ListDuplicatesResponse,
    ListFacilitiesRequest,
    ListFacilitiesResponse,
    ListHospitalStatusesRequest,
    ListHospitalStatusesResponse,
    ListIdentityRequestsRequest,
    ListIdentityRequestsResponse,
    ListIncidentsRequest,
    ListIncidentsResponse,
    ListInstitutionsRequest,
    ListInstitutionsResponse,
    ListJustificationsRequest,
    ListJustificationsResponse,
    ListLinesRequest,
    ListLinesResponse,
    ListMedicinesRequest,
    ListMedicinesResponse,
    ListMembersRequest,
    ListMembersResponse,
    ListMergesRequest,
    ListMergesResponse,
    ListMyBookingsRequest,
    ListMyBookingsResponse,
    ListOffersRequest,
    ListOffersResponse,
    ListOrdersRequest,
    ListOrdersResponse,
    ListPendingSeriesRequest,
    ListPendingSeriesResponse,
    ListRecoveryItemsRequest,
    ListRecoveryItemsResponse,
    ListReferralHistoryRequest,
    ListReferralHistoryResponse,
    ListReferralsRequest,
    ListReferralsResponse,
    ListReturnsRequest,
    ListReturnsResponse,
    ListSessionsRequest,
    ListSessionsResponse,
    ListSlotsRequest,
    ListSlotsResponse,
    ListStatementLinesRequest,
    ListStatementLinesResponse,
    ListStockRequest,
    ListStockResponse,
    ListStudiesRequest,
    ListStudiesResponse,
    ListVoidCredentialsRequest,
    ListVoidCredentialsResponse,
    LogLevelResponse,
    LookUpRequestRequest,
    LookUpRequestResponse,
    MarkDifferentRequest,
    MembershipResponse,
    MergeFacilityRequest,
    MergePatientsRequest,
    MergePersonsRequest,
    MoveLinkedBookingRequest,
    MoveLinkedBookingResponse,
    OrderChangeResponse,
    PatientMerge,
    PatientPair,
    PersonResponse,
    PreviewChangeRequest,
    PreviewChangeResponse,
    PreviewStockRequest,
    PreviewStockResponse,
    PromoteRequest,
    ProveRequest,
    ProveResponse,
    PublishAgendaRequest,
    PublishAgendaResponse,
    PublishDocumentRequest,
    PublishEnvelopeKeyRequest,
    PublishScheduleRequest,
    PutCaseSummaryRequest,
    PutCrewRequest,
    PutDisplayNameRequest,
    PutIdentityKeysRequest,
    PutIdentityKeysResponse,
    PutInstitutionRequest,
    PutOfflineDeviceRequest,
    PutOnCallRequest,
    PutPersonDetailsRequest,
    PutPolicyRequest,
    PutPolicyResponse,
    RecomputeScheduleRequest,
    RecordArrivalRequest,
    RecordCallRequest,
    RecordCaseCallRequest,
    RecordDeathRequest,
    RecordDischargeRequest,
    RecordFulfilmentRequest,
    RecordNoShowRequest,
    RedirectReferralRequest,
    ReferralChangeResponse,
    RegisterPatientRequest,
    RegisterPatientResponse,
    RegisterPersonRequest,
    ReinviteAccountRequest,
    ReleaseAttachmentRequest,
    ReleaseEnvelopeRequest,
    ReleaseEnvelopeResponse,
    ReleaseHoldRequest,
    ReleaseLineRequest,
    ReloadSettingsRequest,
    ReloadSettingsResponse,
    RemoveAttachmentRequest,
    RemoveDetailsCopyRequest,
    RemoveDocumentRequest,
    RemoveRepresentativeRequest,
    RemoveRequest,
    RenewSessionRequest,
    RenewSessionResponse,
    ReopenFacilityRequest,
    ReopenFacilityServiceRequest,
    ReopenReferralRequest,
    ReplaceRequest,
    ReportCapacityRequest,
    ReportCapacityResponse,
    ReportLostBookingRequest,
    ReportLostBookingResponse,
    ReportPresenceRequest,
    ReportPresenceResponse,
    ReportStockRequest,
    ReportStockResponse,
    ReportTransferRequest,
    RequestDocumentRequest,
    ReserveLineRequest,
    ResolveRequestRequest,
    ResumeIntakeRequest,
    ReturnReferralRequest,
    ReviewFindingRequest,
    RevokeAccountRequest,
    RevokeAllSessionsRequest,
    RevokeConsentRequest,
    RevokeSessionRequest,
    SaveSnapshotRequest,
    SaveSnapshotResponse,
    ScheduleResponse,
    SearchDestinationsRequest,
    SearchDestinationsResponse,
    SearchEventsRequest,
    SearchEventsResponse,
    SearchLocationsRequest,
    SearchLocationsResponse,
    SearchPatientsRequest,
    SearchPatientsResponse,
    SearchPharmaciesRequest,
    SearchPharmaciesResponse,
    SearchPlacesRequest,
    SearchPlacesResponse,
    SearchStudySlotsRequest,
    SearchStudySlotsResponse,
    SendCodeRequest,
    SendCodeResponse,
    SendDocumentRequest,
    SendOfflineEntryRequest,
    SendOfflineEntryResponse,
    SendSignInCodeRequest,
    SendSignInCodeResponse,
    SendTestMessageRequest,
    SendTestMessageResponse,
    SeriesResponse,
    SetAccountJobRequest,
    SetAccountPermissionsRequest,
    SetBedsRequest,
    SetConsultationRequest,
    SetEmergencyRateRequest,
    SetIntakeRequest,
    SetLogLevelRequest,
    SetModalityRequest,
    SetReferralPathwayRequest,
    SetRegulationCentreRequest,
    SetServicePreparationRequest,
    SetVisitMessagesRequest,
    SettleOfflineConflictRequest,
    SettleRecoveryItemRequest,
    ShareCalendarRequest,
    ShareCalendarResponse,
    ShredEnvelopeRequest,
    SignInRequest,
    SignInResponse,
    SignInToAccountRequest,
    StartChangeRequest,
    StartUploadRequest,
    StudyResponse,
    SuggestTriageRequest,
    SuggestTriageResponse,
    SuspendIntakeRequest,
    TakePermissionRequest,
    TransferBookingRequest,
    TransferLeadershipRequest,
    TransferSeriesRequest,
    TriageReferralRequest,
    UndoAppointmentImportRequest,
    UndoAppointmentImportResponse,
    UndoChangeRequest,
    UndoChangeResponse,
    UndoDispenseRequest,
    UndoIdentificationRequest,
    UndoMergeRequest,
    UndoReferralDeathRequest,
    UndoResponse,
    UndrainRequest,
    UnlinkPersonRequest,
    UpdatePatientRequest,
    UpgradeRequest,
    UpgradeResponse,
    UploadPartRequest,
    UploadResponse,
    VerifyBackupRequest,
    VerifyBackupResponse,
    VerifyManyRequest,
    VerifyManyResponse,
    VerifyRequest,
    VerifyResponse,
    VerifySnapshotRequest,
    VerifySnapshotResponse,
    WhoSawRequest,
    WhoSawResponse,
    WithdrawAgendaRequest,
    WithdrawalResponse,
}
page_requests! {
    ListAccessesRequest,
    ListAccountsRequest,
    ListBackupsRequest,
    ListBookingHistoryRequest,
    ListBookingsRequest,
    ListCapacitiesRequest,
    ListCasesRequest,
    ListChangesRequest,
    ListConsentDisputesRequest,
    ListDeliveriesRequest,
    ListDocumentRequestsRequest,
    ListDuplicatesRequest,
    ListFacilitiesRequest,
    ListHospitalStatusesRequest,
    ListIdentityRequestsRequest,
    ListIncidentsRequest,
    ListInstitutionsRequest,
    ListJustificationsRequest,
    ListLinesRequest,
    ListMedicinesRequest,
    ListMembersRequest,
    ListMergesRequest,
    ListMyBookingsRequest,
    ListOffersRequest,
    ListOrdersRequest,
    ListPendingSeriesRequest,
    ListRecoveryItemsRequest,
    ListReferralHistoryRequest,
    ListReferralsRequest,
    ListReturnsRequest,
    ListSessionsRequest,
    ListSlotsRequest,
    ListStatementLinesRequest,
    ListStockRequest,
    ListStudiesRequest,
    ListVoidCredentialsRequest,
    SearchEventsRequest,
    WhoSawRequest,
}
page_responses! {
    ListAccessesResponse,
    ListAccountsResponse,
    ListBackupsResponse,
    ListBookingHistoryResponse,
    ListBookingsResponse,
    ListCapacitiesResponse,
    ListCasesResponse,
    ListChangesResponse,
    ListConsentDisputesResponse,
    ListDeliveriesResponse,
    ListDocumentRequestsResponse,
    ListDuplicatesResponse,
    ListFacilitiesResponse,
    ListHospitalStatusesResponse,
    ListIdentityRequestsResponse,
    ListIncidentsResponse,
    ListInstitutionsResponse,
    ListJustificationsResponse,
    ListLinesResponse,
    ListMedicinesResponse,
    ListMembersResponse,
    ListMergesResponse,
    ListMyBookingsResponse,
    ListOffersResponse,
    ListOrdersResponse,
    ListPendingSeriesResponse,
    ListRecoveryItemsResponse,
    ListReferralHistoryResponse,
    ListReferralsResponse,
    ListReturnsResponse,
    ListSessionsResponse,
    ListSlotsResponse,
    ListStatementLinesResponse,
    ListStockResponse,
    ListStudiesResponse,
    ListVoidCredentialsResponse,
    SearchEventsResponse,
    WhoSawResponse,
}
