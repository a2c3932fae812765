//! Implements the traits of unary methods and their messages, from lists that are generated from
//! `proto/`.

use crate::call::{Call, Unsent};
use crate::pager::{PageRequest, PageResponse};
use crate::unary::{Wire, decode_message};
use crate::v1;
use prost::Message;
use prost::bytes::Bytes;
use tonic::Status;

macro_rules! calls {
    ($($module:ident::$client:ident {
        $($method:ident($request:ident) -> $response:ident = $path:literal;)*
    })*) => {
        $(impl v1::$module::$client<Unsent> {
            $(
                /// Encodes a call of this method.
                #[must_use]
                pub fn $method(request: &v1::$request) -> Call<v1::$response> {
                    Call::new($path, request)
                }
            )*
        })*
    };
}

macro_rules! wire {
    ($($message:ident,)*) => {
        $(impl Wire for v1::$message {
            fn to_bytes(&self) -> Bytes {
                self.encode_to_vec().into()
            }

            fn from_bytes(bytes: Bytes) -> Result<Self, Status> {
                decode_message(bytes)
            }
        })*
    };
}

macro_rules! page_requests {
    ($($request:ident,)*) => {
        $(impl PageRequest for v1::$request {
            fn set_page_token(&mut self, token: &str) {
                token.clone_into(&mut self.page_token);
            }
        })*
    };
}

macro_rules! page_responses {
    ($($response:ident,)*) => {
        $(impl PageResponse for v1::$response {
            fn next_page_token(&self) -> &str {
                &self.next_page_token
            }
        })*
    };
}

include!("generated/methods.rs");
