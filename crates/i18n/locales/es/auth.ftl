### Errors about certificates, tokens and sign-in.

auth-validity-out-of-range = la vigencia debe ser de { $least } a { $most } días, no de { $days }
auth-nothing-to-revoke = no hay certificado de { $certified } por revocar

auth-mode-lets-others-read = los permisos del archivo ({ $mode }) dejan que otros usuarios lo lean o lo modifiquen; usa chmod 600 o 440
auth-invalid-pem = el archivo no tiene el contenido PEM esperado
auth-key-certificate-mismatch = la llave no corresponde al certificado
auth-certificate-of-other-subject = el certificado se emitió para { $found }, no para { $wanted }

auth-issuer-file-syntax = no se puede interpretar la línea { $line } del archivo de llaves del emisor; debe contener `cluster` y, por cada llave, `[[key]]` con `version` y `secret`
auth-issuer-keys-invalid = un emisor necesita de 1 a { $own_keys_max } llaves, cada una con una versión única de 1 a 255 y 32 bytes aleatorios en base64 (`openssl rand -base64 32`)
auth-version-255-last = el emisor llegó a la versión máxima de llave (255); crea otro emisor
auth-invalid-cluster-name = el nombre de un clúster debe tener de 1 a 64 letras, dígitos y guiones
auth-token-lifetime-out-of-range = la vigencia de un token debe ser de un segundo a { $hours } horas
auth-user-number-too-high = los números de usuario deben ser menores que { $named_elsewhere }
auth-randomness-failed = falló el generador de números aleatorios del sistema

auth-invalid-mail-server = el servidor de correo debe ser smtp://HOST:PUERTO o smtps://HOST:PUERTO, sin contraseña
auth-invalid-mail-secret = el secreto del correo debe ser una línea USUARIO:CONTRASEÑA
auth-invalid-mail-sender = el remitente no es una dirección de correo

auth-malformed = tiene un formato incorrecto
auth-expired = ya venció
auth-certificate-not-yet-valid = todavía no es válido
auth-revoked = fue revocado
auth-certificate-unknown-authority = lo expidió una autoridad desconocida
auth-certificate-wrong-use = no es válido para este uso
auth-certificate-wrong-address = no es válido para esta dirección
auth-certificate-of-other-cluster = su titular no pertenece a este clúster
auth-certificate-missing = no se presentó ninguno

auth-certificate-lacks-dns-name = su primer certificado no incluye ningún nombre DNS (subjectAltName)

auth-device-code-unsupported = { $issuer } no permite iniciar sesión con un código (RFC 8628)
auth-no-sign-in-page = { $issuer } no ofrece una página de inicio de sesión (authorization_endpoint)
auth-issuer-responded-error = { $issuer } respondió { $error }
auth-device-code-expired = el código de inicio de sesión no se confirmó a tiempo

auth-peer-certificate-rejected = se rechazó el certificado del otro extremo: { $detail }
auth-own-certificate-rejected = el otro extremo rechazó el certificado presentado: { $detail }
auth-peer-without-tls = el otro extremo no usa TLS
auth-wrong-peer = el otro extremo es { $found }, no el nodo { $wanted }

auth-certificate-lacks-client-use = el certificado no sirve para conectarse a otros nodos: expídelo con serverAuth y clientAuth
auth-certificate-lacks-node-address = el certificado no es válido para la dirección del nodo: expídelo con --address { $host }
auth-node-certificate-expired = el certificado ya venció: renuévalo con cupo setup NOMBRE --renew y vuelve a desplegar

auth-webhook-needs-https = el webhook debe ser una URL https://, o http:// en esta máquina
auth-invalid-webhook-secret = el secreto debe tener de { $least } a { $most } bytes en base64; genera uno con: { $make }

auth-invalid-institution-code = la clave de institución debe tener tres letras, como IMS
auth-invalid-audience = audience debe ser un texto no vacío, o una lista de ellos
auth-too-many-issuers = se aceptan hasta { $issuers_max } emisores
auth-issuer-name-problem = emisor { $name }: { $problem }
auth-listed-twice = aparece dos veces
auth-algorithm-unsupported = { $weak } no se acepta; los algoritmos son { $algorithms }
auth-keys-source-missing = indica `keys`: un archivo o una URL https

auth-session-hours-out-of-range = la duración de la sesión (hours) debe ser de 1 a 24
auth-session-days-range = session_days debe estar entre 0 y { $max }
auth-codes-per-day-range = `codes_per_day` debe estar entre 0 y { $max }; 0 desactiva el inicio de sesión con código
auth-invalid-llave-mx = { $file }: la configuración de Llave MX no es válida: { $said }

auth-audience-mismatch = sus tokens tienen la audiencia { $cluster }, pero solo se acepta { $accepted }; corrige su nombre o indica su `audience`
auth-no-key-for-algorithms = ninguna de sus llaves sirve para { $algorithms }; corrige `algorithms` o `keys`
auth-citizens-signs = [citizens] emite tokens como { $name }, que no es un emisor de confianza; agrega un [[issuer]] con ese nombre
auth-citizens-key-unpublished = a sus `keys` les falta la llave de [citizens]; ejecuta de nuevo `cupo token keys publish`

auth-invalid-jwk-set = no es un conjunto de llaves JWK (RFC 7517): { $error }
auth-no-signature-key = el conjunto de llaves no tiene ninguna para verificar firmas
auth-too-many-keys = el conjunto tiene { $many } llaves; se aceptan hasta { $keys_max }

auth-unexpected-response = { $address }: la respuesta no es válida

auth-invalid-discovery-document = { $issuer } no tiene un documento de descubrimiento válido: { $error }
auth-issuer-name-mismatch = { $issuer } reporta otro nombre de emisor: { $name }
auth-address-status = { $address }: código de estado { $status }
auth-timeout-global = se agotó el tiempo de espera
auth-https-url-required = { $address }: se requiere una URL https
auth-no-pem-certificate = { $file }: no contiene un certificado PEM
auth-file-too-large = { $path }: tiene más de { $answer_bytes_max } bytes

auth-invalid-role = el rol debe ser desk, facility, citizen, operator o auditor

auth-provider-unreachable = no se pudo consultar al proveedor ({ $detail })
