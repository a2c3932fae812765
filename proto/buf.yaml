version: v2
lint:
  use:
    - STANDARD
    - COMMENTS
  except:
    # Several changes have nothing to answer but where they took effect, and share that answer.
    - RPC_REQUEST_RESPONSE_UNIQUE
    - RPC_RESPONSE_STANDARD_NAME
  ignore:
    # Google's, under Google's names.
    - google
  ignore_only:
    # What is stored is written from the code, with the comments that it has there.
    COMMENT_FIELD: [cupo/internal/v1/stored.proto]
    COMMENT_MESSAGE: [cupo/internal/v1/stored.proto]
breaking:
  use:
    - FILE
