version: v2
clean: true
inputs:
  - directory: ../..
    paths:
      - ../../cupo/v1/access_service.proto
      - ../../cupo/v1/booking_service.proto
plugins:
  - local: protoc-gen-es
    out: generated
    include_imports: true
    opt: [target=ts, import_extension=js]
