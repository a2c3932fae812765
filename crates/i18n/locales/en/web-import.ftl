web-import-tab = Import
web-import-title = Import a spreadsheet
web-import-services = Wards and services
web-import-hours = Hours
web-import-stock = Stock
web-import-services-hint = The template already lists the current services. Add a row for each ward, with its type and number of beds, or for each clinic, with its specialty. Deleting a row does not close its service.
web-import-hours-hint = The template already lists the services and their shifts. Use one row for each shift, such as Mon-Fri, 8:00, 14:00 and 20 minutes. A service's rows replace all its shifts. Other services do not change.
web-import-stock-hint = The template lists the catalogue, starting with what the pharmacy has. Enter the packs, including reserved ones, and delete the rows that you do not count. You can also upload your pharmacy system's file.
web-import-step-template = No file yet? Fill in the template
web-import-step-upload = Upload the file
web-import-upload-hint = Nothing changes until you review and confirm.
web-import-institution = Institution
web-import-download = Download the template
web-import-preview = Review the changes
web-import-preview-title = Review before importing
web-import-summary =
    { $count ->
        [one] { $count } change
       *[other] { $count } changes
    }; { $unchanged } unchanged. Nothing has been applied yet.
web-import-changes = Changes
web-import-subject = What changes
web-import-before = Now
web-import-after = After the import
web-import-first-shown = Only the first { $max } changes are shown.
web-import-apply = Confirm and import
web-import-applied =
    The sheet was imported. { $count ->
        [one] { $count } service
       *[other] { $count } services
    } changed.
web-import-interrupted =
    The import stopped after { $count ->
        [one] { $count } change
       *[other] { $count } changes
    }. Upload the file again to see the rest. { $service } was rejected
web-import-absent = Does not exist
web-import-unconfirmed = Beds not confirmed
web-import-beds =
    { $beds ->
        [one] { $beds } bed
       *[other] { $beds } beds
    }
web-import-packs =
    { $packs ->
        [one] { $packs } pack
       *[other] { $packs } packs
    }
web-import-no-hours = No hours
web-import-may-need-operator =
    The beds of { $count ->
        [one] { $count } ward
       *[other] { $count } wards
    } change. A large increase waits for an operator's confirmation.
web-import-stranded =
    { $count ->
        [one] { $count } appointment loses its slot
       *[other] { $count } appointments lose their slot
    }
web-import-stranded-total =
    { $count ->
        [one] { $count } appointment loses its slot. It is not cancelled: the facility must reschedule it
       *[other] { $count } appointments lose their slot. They are not cancelled: the facility must reschedule them
    }.
web-import-unknown-service = { $service }: the facility has no such clinic. Use the template's name, or add it first under “Wards and services”.
web-import-no-facilities = That institution has no facilities in that state. Choose another state or institution.
web-import-other-facility = Your login cannot change the facility { $clues }. Remove its rows.
web-import-closed-facility = The facility { $clues } is closed. Remove its rows.
web-import-former-code = { $clues } is a former CLUES. Write { $current } in its rows.
web-import-too-many-facilities = There are { $count } facilities, and a sheet takes up to { $max }. Split them into several files.
web-import-too-many-changes = The sheet changes more than { $max } services. Split them into several files.
web-import-service-closed =
    the service { $code } is closed, so its row is not imported; reopen it if it operates again
web-import-below-reserved =
    { $name }: the count does not cover { $reserved ->
        [one] { $reserved } reserved pack
       *[other] the { $reserved } reserved packs
    }, so at least one patient will lose their reservation. Check the count.
web-import-appointments = Appointments
web-import-appointments-hint = Upload your book as you keep it: as one list, with a tab for each doctor, or with a column for each. cupo asks about what it does not understand. Publish the hours first. Uploading it again duplicates no visit.
web-import-notify = Notify the patients by SMS
web-import-rows = Rows of the file
web-import-unresolved =
    { $count ->
        [one] { $count } row is not booked.
       *[other] { $count } rows are not booked.
    }
web-import-book =
    { $count ->
        [one] Book { $count } visit
       *[other] Book { $count } visits
    }
web-import-nothing-booked = Nothing is booked yet
web-import-other-file = Choose another file
web-import-outdated = Nothing was booked, because your answers or the time have changed the list. Check it, and then press the button again.
web-import-answer-here = Answer the open questions here.
web-import-upload-again = Each row to correct says what it needs. Then upload the file again: the others are not duplicated.
web-import-understood = How cupo read the file
web-import-tabs =
    { $count ->
        [one] { $count } tab
       *[other] { $count } tabs
    }
web-import-columns =
    { $count ->
        [one] { $count } column
       *[other] { $count } columns
    }
web-import-tab-owner = Is the book of
web-import-column-role = Is stored as
web-import-choose = Choose one
web-import-apply-answers = Apply changes
web-import-all-answered = No answer is missing
web-import-open-questions =
    { $count ->
        [one] { $count } of { $total } answers is missing
       *[other] { $count } of { $total } answers are missing
    }
web-import-answers-hint = They apply to the whole file. Unanswered rows are not booked.
web-import-affected =
    { $count ->
        [one] { $count } row.
       *[other] { $count } rows.
    }
web-import-inferred = cupo inferred this from the rest of the file and the hours.
web-import-total-all = in the file
web-import-total-to-book = to book
web-import-total-booked = booked
web-import-total-repeated = repeated
web-import-total-cancelled = cancelled
web-import-total-open = need an answer
web-import-total-invalid = to correct
web-import-total-past = past
web-import-total-other = not visits
web-import-line = Row
web-import-day = Day
web-import-outcome = Result
web-import-range = Rows { $first } to { $last } of { $total }
web-import-previous = Show the previous ones
web-import-next = Show the next ones
web-import-booked-row = Booked
web-import-to-book = To book
web-import-existing = Already exists
web-import-repeated = Repeated
web-import-cancelled = Cancelled
web-import-past = Past
web-import-invalid = To correct
web-import-other = Not a visit
web-import-missing-answer = Needs answer { $number }
web-import-missing-tab = Needs the tab's doctor
web-import-missing-column = Needs the column's meaning
web-import-result-title = Result of the import
web-import-booked =
    Imported { $count ->
        [one] { $count } appointment
       *[other] { $count } appointments
    }.
web-import-finish = Finish
web-import-folio = Booking { $folio }
web-import-verdicts-download = Download the verdicts
web-import-verdicts-file = appointment-verdicts.csv
web-import-earlier = Earlier imports
web-import-pending =
    { $count ->
        [one] { $count } upcoming appointment
       *[other] { $count } upcoming appointments
    }
web-import-undo = Undo the import
web-import-undo-question = Undo the import ({ $when })?
web-import-undo-cancels =
    { $count ->
        [one] { $count } appointment is
       *[other] { $count } appointments are
    } cancelled. You can then upload the right sheet.
web-import-undo-notifies = The patients get a notice of the cancellation.
web-import-undo-silent = The patients get no message.
web-import-undo-keeps = Registered patients stay, and so do appointments that have passed, were moved or have an arrival.
web-import-undone = The import was undone.
### Imports of services, hours, appointments and stock from a sheet.

web-import-appointments-link = Import appointments
