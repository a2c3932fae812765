//! Lists the settings for a support bundle.
//!
//! Secrets are kept in files, and settings only name those files. A URL is the exception: it can
//! carry a password or a token in every part but its host.

use configuration::SourcedValue;

const REDACTED: &str = "[redacted]";

/// Returns one line for each setting, with its origin.
pub(super) fn describe(values: &[SourcedValue]) -> String {
    let line = |SourcedValue { key, value, origin }: &SourcedValue| {
        format!("{key} = {:?}  # {origin}\n", redact(value))
    };
    values.iter().map(line).collect()
}

/// Removes everything after the host of a URL. A value that contains `@` is removed entirely,
/// because it includes credentials or an e-mail address.
fn redact(value: &str) -> String {
    if value.contains('@') {
        return REDACTED.to_owned();
    }
    let mut rest = value;
    while let Some((_, address)) = rest.split_once("://") {
        // A comma starts the next URL of a list.
        rest = address.trim_start_matches(|letter| !"/?#,".contains(letter));
        if !rest.is_empty() && !rest.starts_with(',') {
            return format!("{}/{REDACTED}", &value[..value.len() - rest.len()]);
        }
    }
    value.to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn urls_keep_only_their_host() {
        for (value, expected) in [
            ("keys/identity.toml", "keys/identity.toml"),
            ("smtps://mail.example.mx:465", "smtps://mail.example.mx:465"),
            ("https://a.example, https://b.example", "https://a.example, https://b.example"),
            ("https://a.example,https://b.example/t0ken", "https://a.example,https://b.example/…"),
            ("https://sms.example/send/t0ken", "https://sms.example/…"),
            ("https://sms.example?key=t0ken", "https://sms.example/…"),
            ("https://user:pa/ss@sms.example", "…"),
            ("citas@example.mx", "…"),
        ] {
            assert_eq!(redact(value), expected.replace('…', REDACTED));
        }
    }
}
