version: v2
modules:
  - path: .
    # The examples install packages that contain .proto files.
    excludes: [examples]
lint:
  use:
    - STANDARD
    - COMMENTS
  except:
    # Several mutations return only a revision, and share one response type.
    - RPC_REQUEST_RESPONSE_UNIQUE
    - RPC_RESPONSE_STANDARD_NAME
  ignore:
    # Google's files follow Google's naming.
    - google
  ignore_only:
    # The storage schema is generated from the code, with only the comments it has there.
    COMMENT_FIELD: [cupo/internal/v1/stored.proto]
    COMMENT_MESSAGE: [cupo/internal/v1/stored.proto]
    # StreamStock was released with the request type of ReportStock.
    RPC_REQUEST_STANDARD_NAME: [cupo/v1/medicine_service.proto]
breaking:
  use:
    - FILE
