### Web UI: booking pages.

web-booking-number = Folio
web-booking-what = Qué
web-booking-when = Cuándo
web-booking-where = Dónde
web-booking-telephone = Teléfono
web-booking-legal-basis = Fundamento
web-booking-hold-expires = El apartado vence
web-booking-arrive = Llegada a más tardar
web-booking-place-held = Lugar apartado
web-booking-appointment-confirmed = Cita confirmada
web-booking-appointment-rescheduled = Cita por reprogramar
web-booking-attending = Quién atiende
web-booking-bed-booked = Cama reservada
web-booking-booking-cancelled = Reserva cancelada
web-booking-number-id-status = Folio { $id }: { $status }
web-booking-facility-closed-slot = La unidad cerró este horario. Es necesario reprogramar la cita.
web-booking-confirm = Confirmar
web-booking-release-place = Liberar el lugar
web-booking-cancel-booking = Cancelar la reserva
web-booking-cancel-booking-2 = ¿Cancelar esta reserva?
web-booking-yes-cancel = Sí, cancelar
web-booking-no-keep = No, conservarla
web-booking-cancel-following-visits = Cancelar esta y las siguientes de la serie
web-booking-cancelled-mistake = Se canceló por error: restablecerla
web-booking-cancelled-mistake-2 = Se canceló por error
web-booking-visits-series-remain = Estas citas de la serie siguen canceladas, folios: { $numbers }
web-booking-booking-restored = Reserva restablecida
web-booking-view-appointment = Ver la cita
web-booking-see-new-appointment-number = Ver la cita nueva, folio { $successor }
web-booking-confirming-replaces-appointment = Al confirmar, sustituye a la cita con folio { $number }, que queda libre.
web-booking-reschedule-following = Reprogramar esta y las siguientes de la serie
web-booking-practitioner = Matrícula
web-booking-print = Imprimir
web-booking-hospital-yet-accept = Falta que el hospital acepte.

web-booking-booking-care = reservar y atender
