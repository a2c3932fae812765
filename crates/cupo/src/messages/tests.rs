//! Tests that the help texts match the program's behaviour.

use i18n::t;

#[test]
fn help_lists_every_exit_code() {
    let texts = t!("help-exit-codes-0-success").texts();
    for exit in errors::Exit::ALL {
        let line = format!("\n  {}  ", exit.number());
        assert!(texts.es.contains(&line) && texts.en.contains(&line), "{exit:?} is not documented");
    }
}
