web-patient-age = { $years ->
    [one] { $years } year
   *[other] { $years } years
}
web-patient-age-one = 1 year
web-patient-age-infant = under 1 year
web-patient-age-label = Age
web-patient-reason-label = Reason
web-patient-female = female
web-patient-male = male
web-patient-no-name = Patient with no name on record
web-patient-name-withheld = Name withheld
web-patient-delivery-pending = Message pending
web-patient-delivery-accepted = Message sent
web-patient-delivery-delivered = Message delivered
web-patient-delivery-failed = Message not delivered
web-patient-delivery-no-contact = No phone or e-mail for messages
web-patient-delivery-called = Reached by phone
web-patient-representative = The patient or their representative
# Shown as the legal basis of an entry in an access log.
web-patient-own-institution = It is the patient's own institution.
web-patient-wait-days = Available days
web-patient-wait-days-hint = If you tick none, we offer any day.
web-patient-wait-from = From
web-patient-wait-until = Before
web-patient-wait-any-hour = No limit
web-patient-wait-any-time = Any day and time
web-patient-wait-last-date = Last day of the wait
web-patient-wait-change = Change days and hours
web-patient-wait-reversed = "Before" must be later than "From". Correct one of the two times.
web-patient-sex-invalid = The sex is not one of the options. Choose it from the list, or leave it empty.
