### Help of `cupo credential`.

help-credential-key = Llaves de firma de credenciales
help-credential-sign = Firma una credencial y escribe su texto (CUPO1)
help-credential-verify = Verifica una credencial, sin servidor
help-credential-picture = Genera la imagen imprimible de una credencial
help-credential-list = Firma la lista de credenciales revocadas
help-credential-list-next = Cuándo se publicará la siguiente lista de credenciales revocadas
help-credential-issue = Expide la primera credencial de una persona, si ya inició el registro para su grupo de edad
help-credential-issue-birth-year = Año de nacimiento, si se identifica por número; no se guarda
help-credential-renew = Renueva una credencial por vencimiento
help-credential-replace = Repone una credencial extraviada
help-credential-suspend = Suspende una credencial
help-credential-reinstate = Reactiva una credencial suspendida
help-credential-revoke = Revoca una credencial

help-credential-verify-keys = Archivo de llaves públicas
help-credential-verify-list = Lista firmada de credenciales revocadas
help-credential-verify-on = Día en que se presenta la credencial [predeterminado: hoy]
help-credential-sign-issued = Salida de `credential issue -o json`; - para stdin
help-credential-sign-from = Primer día de vigencia de la credencial [predeterminado: hoy]
help-credential-sign-for-others = Firma para verificadores ajenos a cupo: la credencial vence cuando su último día termina en todo México
help-credential-key-new = Crea una llave secreta
help-credential-key-publish = Agrega esta llave a la lista de llaves públicas
help-credential-publish-with = Lista anterior de llaves públicas, que se conservan
help-credential-publish-from = Primer día en que la llave puede firmar [predeterminado: hoy]
help-credential-publish-until = Último día en que la llave puede firmar
help-credential-publish-honoured-until = Último día en que las firmas de la llave son válidas
help-credential-pictures-svg = La tarjeta, en SVG
help-credential-pictures-png = El código QR, en PNG
help-credential-pictures-pdf = La tarjeta en una hoja, en PDF

help-credential-about = Credenciales
