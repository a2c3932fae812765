//! Calls any rpc from its descriptor, with a request in the protobuf text format.

use crate::support::client::{request_id, with_deadline};
use prost_reflect::prost::Message;
use prost_reflect::{
    DescriptorPool, DynamicMessage, Kind, MessageDescriptor, MethodDescriptor, Value,
};
use std::sync::LazyLock;
use std::time::Duration;
use tonic::client::Grpc;
use tonic::codec::{Codec, DecodeBuf, Decoder, EncodeBuf, Encoder};
use tonic::transport::Channel;
use tonic::{Request, Status};
use tonic_types::StatusExt;

pub const CALL_TIMEOUT: Duration = Duration::from_secs(60);

/// A stream may never end, so it is read until it is silent for this long.
const STREAM_SILENCE: Duration = Duration::from_millis(40);

/// Every public rpc.
pub static RPCS: LazyLock<Vec<MethodDescriptor>> = LazyLock::new(|| {
    let pool = DescriptorPool::decode(api::v1::FILE_DESCRIPTOR_SET).expect("valid descriptors");
    let services: Vec<_> = pool.services().filter(|it| it.package_name() == "cupo.v1").collect();
    services.iter().flat_map(|service| service.methods()).collect()
});

pub fn rpc(name: &str) -> &'static MethodDescriptor {
    RPCS.iter().find(|rpc| rpc.name() == name).unwrap_or_else(|| panic!("no rpc is named {name}"))
}

pub fn is_write(rpc: &MethodDescriptor) -> bool {
    rpc.is_client_streaming() || rpc.input().get_field_by_name("request_id").is_some()
}

/// A response or an error, as a flat list of paths such as `grants.0.name`, and their values in the
/// text format without quotes.
#[derive(Debug)]
pub struct Reply {
    pub is_ok: bool,
    pub fields: Vec<(String, String)>,
}

impl Reply {
    pub fn get(&self, path: &str) -> Option<&str> {
        self.fields.iter().find(|(at, _)| at == path).map(|(_, value)| value.as_str())
    }

    fn add_message(&mut self, prefix: &str, message: &DynamicMessage) {
        for (field, value) in message.fields() {
            self.add_value(format!("{prefix}{}", field.name()), &field.kind(), value);
        }
    }

    fn add_value(&mut self, path: String, kind: &Kind, value: &Value) {
        let text = match (value, kind) {
            (Value::List(items), _) => {
                for (index, item) in items.iter().enumerate() {
                    self.add_value(format!("{path}.{index}"), kind, item);
                }
                return;
            }
            (Value::Map(items), Kind::Message(entry)) => {
                let items = Value::List(items.values().cloned().collect());
                return self.add_value(path, &entry.map_entry_value_field().kind(), &items);
            }
            (Value::Message(time), Kind::Message(it)) if it.name() == "Timestamp" => {
                format!("{{{time}}}")
            }
            (Value::Message(message), _) => return self.add_message(&format!("{path}."), message),
            (Value::EnumNumber(number), Kind::Enum(values)) => {
                values.get_value(*number).expect("a known enum value").name().to_owned()
            }
            (Value::String(text), _) => text.as_bytes().escape_ascii().to_string(),
            (Value::Bytes(id), _) if id.len() == 16 => {
                id.iter().map(|byte| format!("\\x{byte:02x}")).collect()
            }
            (Value::Bytes(bytes), _) => bytes.escape_ascii().to_string(),
            _ => value.to_string(),
        };
        self.fields.push((path, text));
    }

    fn add_error(&mut self, status: &Status) {
        self.is_ok = false;
        self.fields.push(("error.message".into(), status.message().into()));

        let violations = status.get_details_bad_request().into_iter();
        let fields = violations.flat_map(|it| it.field_violations).map(|it| it.field);
        self.fields.extend(fields.map(|field| ("error.field".into(), field)));

        if let Some(info) = status.get_details_error_info() {
            let parts = info.metadata.into_iter().chain([("reason".into(), info.reason)]);
            self.fields.extend(parts.map(|(key, value)| (format!("error.{key}"), value)));
        }
    }
}

pub async fn call(
    channel: Channel,
    rpc: &MethodDescriptor,
    headers: &[(&'static str, String)],
    text: &str,
) -> Reply {
    let parsed = DynamicMessage::parse_text_format(rpc.input(), text);
    let mut message = parsed.unwrap_or_else(|error| panic!("{} {text}: {error}", rpc.name()));
    if let Some(field) = rpc.input().get_field_by_name("request_id") {
        message.set_field(&field, Value::String(request_id()));
    }

    let mut request = with_deadline(CALL_TIMEOUT, message);
    for (name, value) in headers {
        request.metadata_mut().insert(*name, value.parse().expect("a header is plain text"));
    }

    let mut reply = Reply { is_ok: true, fields: Vec::new() };
    if let Err(status) = exchange(channel, rpc, request, &mut reply).await {
        reply.add_error(&status);
    }
    reply
}

/// On the wire, every kind of rpc accepts one request and returns a stream.
async fn exchange(
    channel: Channel,
    rpc: &MethodDescriptor,
    request: Request<DynamicMessage>,
    reply: &mut Reply,
) -> Result<(), Status> {
    let path = format!("/{}/{}", rpc.parent_service().full_name(), rpc.name())
        .parse()
        .expect("a valid path");
    let mut client = Grpc::new(channel);
    client.ready().await.expect("the node is running");
    let response = client.server_streaming(request, path, DynamicCodec(rpc.output())).await?;

    let mut stream = response.into_inner();
    let silence = if rpc.is_server_streaming() { STREAM_SILENCE } else { CALL_TIMEOUT };
    while let Ok(next) = tokio::time::timeout(silence, stream.message()).await {
        let Some(message) = next? else { break };
        reply.add_message("", &message);

        // The first ID of each kind is 0, which is not sent.
        for field in rpc.output().fields().filter(|field| !message.has_field(field)) {
            if matches!(field.kind(), Kind::Uint32 | Kind::Uint64) {
                reply.fields.push((field.name().into(), "0".into()));
            }
        }
    }
    Ok(())
}

/// Encodes any message, and decodes those of one type.
#[derive(Clone)]
struct DynamicCodec(MessageDescriptor);

impl Codec for DynamicCodec {
    type Encode = DynamicMessage;
    type Decode = DynamicMessage;
    type Encoder = Self;
    type Decoder = Self;

    fn encoder(&mut self) -> Self {
        self.clone()
    }

    fn decoder(&mut self) -> Self {
        self.clone()
    }
}

impl Encoder for DynamicCodec {
    type Item = DynamicMessage;
    type Error = Status;

    fn encode(&mut self, item: DynamicMessage, buffer: &mut EncodeBuf<'_>) -> Result<(), Status> {
        item.encode(buffer).expect("the buffer grows");
        Ok(())
    }
}

impl Decoder for DynamicCodec {
    type Item = DynamicMessage;
    type Error = Status;

    fn decode(&mut self, buffer: &mut DecodeBuf<'_>) -> Result<Option<DynamicMessage>, Status> {
        Ok(Some(DynamicMessage::decode(self.0.clone(), buffer).expect("a valid response")))
    }
}
