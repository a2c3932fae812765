feed-end-excluded = el primer día sin cobertura (una columna «Vigente hasta» sí incluye su fecha)
feed-same-start = la persona tiene varias líneas distintas con la misma fecha inicial; se usa la última
feed-gap = la cobertura de la persona se interrumpe el { $until } y se reanuda el { $resumes }; solo se guarda el primer periodo, así que vuelve a enviar el archivo cuando termine
