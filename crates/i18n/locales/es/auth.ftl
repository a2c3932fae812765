### Errors about certificates, tokens and sign-in.

auth-validity-must-days-not = la vigencia debe ser de { $least } a { $most } días, no de { $days }
auth-no-certificate-revoke = no hay certificado de { $certified } por revocar

auth-mode-lets-others-read = los permisos del archivo ({ $mode }) dejan que otros usuarios lo lean o lo modifiquen; usa chmod 600 o 440
auth-not-expected-pem-content = el archivo no tiene el contenido PEM esperado
auth-key-not-match-certificate = la llave no corresponde al certificado
auth-issued-not = el certificado se emitió para { $found }, no para { $wanted }

auth-cannot-parse-line-issuer = no se puede interpretar la línea { $line } del archivo de llaves del emisor; debe contener `cluster` y, por cada llave, `[[key]]` con `version` y `secret`
auth-issuer-needs-1-keys = un emisor necesita de 1 a { $own_keys_max } llaves, cada una con una versión única de 1 a 255 y 32 bytes aleatorios en base64 (`openssl rand -base64 32`)
auth-version-255-last = el emisor llegó a la versión máxima de llave (255); crea otro emisor
auth-cluster-name-must-1 = el nombre de un clúster debe tener de 1 a 64 letras, dígitos y guiones
auth-token-lifetime-must-second = la vigencia de un token debe ser de un segundo a { $hours } horas
auth-user-numbers-must-below = los números de usuario deben ser menores que { $named_elsewhere }
auth-system-random-number = falló el generador de números aleatorios del sistema

auth-mail-server-must-smtp = el servidor de correo debe ser smtp://HOST:PUERTO o smtps://HOST:PUERTO, sin contraseña
auth-mail-secret-must-line = el secreto del correo debe ser una línea USUARIO:CONTRASEÑA
auth-sender-not-mail-address = el remitente no es una dirección de correo

auth-malformed = tiene un formato incorrecto
auth-expired = ya venció
auth-not-valid-yet = todavía no es válido
auth-revoked = fue revocado
auth-issued-unknown-authority = lo expidió una autoridad desconocida
auth-not-valid-use = no es válido para este uso
auth-not-valid-address = no es válido para esta dirección
auth-subject-not-belong-cluster = su titular no pertenece a este clúster
auth-none-presented = no se presentó ninguno

auth-first-certificate-no-dns = su primer certificado no incluye ningún nombre DNS (subjectAltName)

auth-not-support-device-code = { $issuer } no permite iniciar sesión con un código (RFC 8628)
auth-offers-no-sign-page = { $issuer } no ofrece una página de inicio de sesión (authorization_endpoint)
auth-issuer-responded-error = { $issuer } respondió { $error }
auth-code-not-confirmed-time = el código de inicio de sesión no se confirmó a tiempo

auth-certificate-rejected = se rechazó el certificado del otro extremo: { $detail }
auth-rejected-presented = el otro extremo rechazó el certificado presentado: { $detail }
auth-not-use-tls = el otro extremo no usa TLS
auth-peer-not-node = el otro extremo es { $found }, no el nodo { $wanted }

auth-cannot-connect-other-nodes = el certificado no sirve para conectarse a otros nodos: expídelo con serverAuth y clientAuth
auth-not-valid-node-address = el certificado no es válido para la dirección del nodo: expídelo con --address { $host }
auth-node-certificate-expired = el certificado ya venció: renuévalo con cupo setup NOMBRE --renew y vuelve a desplegar

auth-webhook-must-https-url = el webhook debe ser una URL https://, o http:// en esta máquina
auth-secret-must-bytes-base64 = el secreto debe tener de { $least } a { $most } bytes en base64; genera uno con: { $make }

auth-institution-code-must = la clave de institución debe tener tres letras, como IMS
auth-audience-must-non-empty = audience debe ser un texto no vacío, o una lista de ellos
auth-most-issuers-allowed = se aceptan hasta { $issuers_max } emisores
auth-issuer-name-problem = emisor { $name }: { $problem }
auth-listed-twice = aparece dos veces
auth-not-supported = { $weak } no se acepta; los algoritmos son { $algorithms }
auth-set-keys-file-https = indica `keys`: un archivo o una URL https

auth-hours-must-1-24 = la duración de la sesión (hours) debe ser de 1 a 24
auth-session-days-range = session_days debe estar entre 0 y { $max }
auth-codes-per-day-range = `codes_per_day` debe estar entre 0 y { $max }; 0 desactiva el inicio de sesión con código
auth-invalid-llave-mx = { $file }: la configuración de Llave MX no es válida: { $said }

auth-tokens-audience-but-only = sus tokens tienen la audiencia { $cluster }, pero solo se acepta { $accepted }; corrige su nombre o indica su `audience`
auth-none-keys = ninguna de sus llaves sirve para { $algorithms }; corrige `algorithms` o `keys`
auth-citizens-signs = [citizens] emite tokens como { $name }, que no es un emisor de confianza; agrega un [[issuer]] con ese nombre
auth-keys-lack-key-citizens = a sus `keys` les falta la llave de [citizens]; ejecuta de nuevo `cupo token keys publish`

auth-not-jwk-set-rfc = no es un conjunto de llaves JWK (RFC 7517): { $error }
auth-no-signature-key = el conjunto de llaves no tiene ninguna para verificar firmas
auth-keys-most-allowed = el conjunto tiene { $many } llaves; se aceptan hasta { $keys_max }

auth-unexpected-response = { $address }: la respuesta no es válida

auth-no-valid-discovery = { $issuer } no tiene un documento de descubrimiento válido: { $error }
auth-reports-different-issuer = { $issuer } reporta otro nombre de emisor: { $name }
auth-address-status = { $address }: código de estado { $status }
auth-timeout-global = se agotó el tiempo de espera
auth-https-url-required = { $address }: se requiere una URL https
auth-contains-no-pem = { $file }: no contiene un certificado PEM
auth-larger-bytes = { $path }: tiene más de { $answer_bytes_max } bytes

auth-role-must-desk-facility = el rol debe ser desk, facility, citizen, operator o auditor

auth-provider-unreachable = no se pudo consultar al proveedor ({ $detail })
