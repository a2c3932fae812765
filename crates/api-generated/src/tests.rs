//! Checks that the generated code is up to date with `proto/`.
//!
//! Run `CUPO_GENERATE=1 cargo test -p api-generated` to regenerate it after a change.

use prost::Message;
use prost_reflect::{DescriptorPool, DynamicMessage, MethodDescriptor, ServiceDescriptor, Value};
use prost_types::FileDescriptorSet;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// Generates `cupo.v1.rs`, `cupo.internal.v1.rs` and the descriptors for reflection.
fn generate(out_dir: &Path) {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../proto");
    let mut public: Vec<PathBuf> = std::fs::read_dir(root.join("cupo/v1"))
        .expect("proto/ is next to crates/")
        .map(|entry| entry.expect("the directory is readable").path())
        .collect();
    public.sort();
    let compile = |files: &[PathBuf]| {
        let mut compiler = protox::Compiler::new([&root]).expect("proto/ is a valid include root");
        compiler.include_imports(true).include_source_info(true);
        compiler.open_files(files).unwrap_or_else(|error| panic!("{error:?}"));
        // Use the encoded descriptor set, because only that form preserves the HTTP annotations of
        // methods.
        compiler.encode_file_descriptor_set()
    };
    let public = keep_only_comments(&compile(&public));
    std::fs::write(out_dir.join("cupo.v1.bin"), &public).expect("the output directory is writable");
    let pool = DescriptorPool::decode(public.as_slice()).expect("the descriptors are valid");
    std::fs::write(out_dir.join("changing.rs"), mutating_request_list(&pool))
        .expect("the output directory is writable");
    std::fs::write(out_dir.join("methods.rs"), method_lists(&pool))
        .expect("the output directory is writable");
    // Compile the peer protocol separately, so that it is left out of the descriptors served
    // through reflection.
    let peers = compile(&[root.join("cupo/internal/v1/peer.proto")]);
    for bytes in [public, peers] {
        let mut set = FileDescriptorSet::decode(bytes.as_slice())
            .expect("the compiled descriptors are valid");
        // Generate no code for `google.api`, whose options are read from the descriptors. Drop the
        // source info so that comments are not copied into the generated code.
        set.file.retain(|file| file.package() != "google.api");
        set.file.iter_mut().for_each(|file| file.source_code_info = None);
        // Ordered maps make the encoding deterministic, and `Bytes` avoids copying opaque fields.
        let messages = tonic_prost_build::configure()
            .btree_map(".")
            .bytes(".")
            .emit_rerun_if_changed(false)
            .out_dir(out_dir);
        messages.compile_fds(set).expect("code generation succeeds");
    }
    let rewrite = |name: &str, transform: &dyn Fn(&str) -> String| {
        let code = std::fs::read_to_string(out_dir.join(name)).expect("the generated file exists");
        std::fs::write(out_dir.join(name), transform(&code))
            .expect("the output directory is writable");
    };
    rewrite("cupo.v1.rs", &|code| remove_async_trait(&use_raw_codec(code, &pool)));
    rewrite("cupo.internal.v1.rs", &remove_async_trait);
}

/// Rewrites the generated service traits so that a plain `async fn` can implement them. The bounds
/// that `async_trait` adds would make the compiler prove again, for every method, that the whole
/// replica is `Send`.
fn remove_async_trait(code: &str) -> String {
    let mut parts = code.split("    #[async_trait]\n");
    let mut output = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (service, rest) =
            part.split_at(part.find("\n    }\n").expect("the trait has a closing brace"));
        output += &service
            .replace("async fn ", "fn ")
            .replace(") -> ", ") -> impl Future<Output = ")
            .replace(">;", ">> + Send;");
        output += rest;
    }
    output
}

/// Rewrites the client and the server of each unary method to use `unary.rs`, which keeps tonic's
/// call code from being compiled again for each method.
fn use_raw_codec(code: &str, pool: &DescriptorPool) -> String {
    let mut code = code.to_owned();
    for method in pool.services().flat_map(|service| unary_methods(&service)) {
        let path = format!("{:?}", method_path(&method));
        let name = to_snake_case(method.name());

        let client = code.find(&path).expect("the client names the path");
        let start = code[..client].rfind("self.inner\n").expect("the client waits until ready");
        let end = client + code[client..].find("\n        }\n").expect("the method ends");
        let body = format!(
            "let request = crate::unary::encode_request(request.into_request());
            let path = {path};
            crate::unary::decode_response(crate::unary::send(&mut self.inner, path, request).await)"
        );
        code.replace_range(start..end, &body);

        let start = code.find(&format!("{path} => {{")).expect("the server matches the path");
        let end = start + code[start..].find("\n                }\n").expect("the arm ends");
        let arm = format!(
            "{path} => {{
                    let inner = Arc::clone(&self.inner);
                    let limits = (self.max_decoding_message_size, self.max_encoding_message_size);
                    crate::unary::serve(req, limits, Box::new(|request| Box::pin(async move {{
                        let request = crate::unary::decode_request(request)?;
                        crate::unary::encode_response(T::{name}(&inner, request).await)
                    }})))"
        );
        code.replace_range(start..end, &arm);
    }
    code
}

fn unary_methods(service: &ServiceDescriptor) -> Vec<MethodDescriptor> {
    service.methods().filter(|it| !it.is_client_streaming() && !it.is_server_streaming()).collect()
}

fn method_path(method: &MethodDescriptor) -> String {
    format!("/{}/{}", method.parent_service().full_name(), method.name())
}

fn to_snake_case(name: &str) -> String {
    let mut snake = String::new();
    for letter in name.chars() {
        if letter.is_ascii_uppercase() && !snake.is_empty() {
            snake.push('_');
        }
        snake.push(letter.to_ascii_lowercase());
    }
    snake
}

/// Generates the lists that `methods.rs` includes.
fn method_lists(pool: &DescriptorPool) -> String {
    let mut code = "// This file is @generated from proto/.\ncalls! {\n".to_owned();
    let mut messages = BTreeSet::new();
    for service in pool.services() {
        code +=
            &format!("    {}_client::{}Client {{\n", to_snake_case(service.name()), service.name());
        for method in unary_methods(&service) {
            let [request, response] = [method.input(), method.output()];
            code += &format!(
                "        {}({}) -> {} = {:?};\n",
                to_snake_case(method.name()),
                request.name(),
                response.name(),
                method_path(&method)
            );
            messages.extend([request, response].map(|message| message.name().to_owned()));
        }
        code += "    }\n";
    }
    code += "}\n";

    let lists = [
        ("wire", None),
        ("page_requests", Some("page_token")),
        ("page_responses", Some("next_page_token")),
    ];
    for (list, field) in lists {
        code += &format!("{list}! {{\n");
        for name in &messages {
            let message = pool.get_message_by_name(&format!("cupo.v1.{name}")).expect(name);
            if field.is_none_or(|field| message.get_field_by_name(field).is_some()) {
                code += &format!("    {name},\n");
            }
        }
        code += "}\n";
    }
    code
}

/// Generates the list of mutating requests.
fn mutating_request_list(pool: &DescriptorPool) -> String {
    let fields = ["request_id", "author", "policy_version"];
    let all = pool
        .all_messages()
        .filter(|message| fields.iter().all(|name| message.get_field_by_name(name).is_some()));
    let names: String = all.map(|message| format!("    {},\n", message.name())).collect();
    format!("// This file is @generated from proto/.\nchanging! {{\n{names}}}\n")
}

/// Removes source locations that have no comment. Reflection shows comments but does not need
/// positions.
fn keep_only_comments(set: &[u8]) -> Vec<u8> {
    let kind = DescriptorPool::global().get_message_by_name("google.protobuf.FileDescriptorSet");
    let mut set =
        DynamicMessage::decode(kind.expect("FileDescriptorSet is a well-known type"), set)
            .expect("valid descriptor set");
    let has_comment = |location: &Value| {
        let location = location.as_message().expect("a location is a message");
        ["leading_comments", "trailing_comments"]
            .iter()
            .any(|field| location.has_field_by_name(field))
    };
    let files = set.get_field_by_name_mut("file").and_then(Value::as_list_mut);
    for file in files.expect("a set has files") {
        let file = file.as_message_mut().expect("a file is a message");
        let info = file.get_field_by_name_mut("source_code_info").and_then(Value::as_message_mut);
        let locations =
            info.expect("source_code_info is a message").get_field_by_name_mut("location");
        locations.and_then(Value::as_list_mut).expect("location is a list").retain(has_comment);
    }
    set.encode_to_vec()
}

#[test]
fn generated_code_is_up_to_date() {
    let checked_in = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/generated");
    if std::env::var_os("CUPO_GENERATE").is_some() {
        return generate(&checked_in);
    }
    let output = tempfile::tempdir().expect("failed to create a temporary directory");
    generate(output.path());
    for name in ["cupo.v1.rs", "cupo.internal.v1.rs", "cupo.v1.bin", "changing.rs", "methods.rs"] {
        let read = |folder: &Path| std::fs::read(folder.join(name)).unwrap_or_default();
        assert!(
            read(output.path()) == read(&checked_in),
            "{name} is out of date with proto/: run CUPO_GENERATE=1 cargo test -p api-generated"
        );
    }
}
