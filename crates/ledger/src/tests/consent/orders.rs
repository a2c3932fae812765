//! Judicial orders: countersignature, scope and ending.

use crate::model::OrderId;
use crate::tests::check;
use alloc::format;
use alloc::string::String;

const SETUP: &str = "
    0 o1 policy order:all:all => policy 1
    0 - register 1 registered => person 1
    0 - feed IMS 1 1:active:0:never => fed 1 unknown 0
";

#[test]
fn order_takes_effect_when_countersigned() {
    let entered = "
        0 d1 order 1 at=IMB => RoleMissing
        0 - order 1 at=IMB => RoleMissing
        0 o1 order 1 issuer= => ReasonMissing
        0 o1 order 1 case= => ReasonMissing
        0 o1 order 9 => UnknownPerson
        0 o1 order 1 for=none => OutOfBounds Purposes
        0 o1 order 1 at=XXX => UnknownInstitution
        0 o1 order 1 at=IMB until=4000 => order 0
        0 d1 book 0-0 person=1 => NotCountersigned
        0 d1 countersign 0 => RoleMissing
        0 o2 countersign 9 => UnknownOrder
        0 o1 countersign 0 => SameOfficer
        0 o2 countersign 0 => ok
        0 o3 countersign 0 => ok
        0 d1 book 0-0 person=1 => granted 0 at 0
        0 d1 book 0-1 person=1 => PermissionTooShort
        0 d1 hold OCIMB000011/icu person=1 for=600 arrival=600 => granted 1 at 0
    ";
    let cases = [
        "1 f3 arrive 0 => ok
         1 o1 end-order 0 => kept 1 released 1 undecided 0",
        "1 d1 end-order 0 => RoleMissing
         1 o1 end-order 9 => UnknownOrder
         1 o1 end-order 0 => kept 0 released 1 undecided 1
         1 o1 end-order 0 => OrderOver
         1 o2 countersign 0 => OrderOver
         1 d1 book 0-0 person=1 => Taken
         2 f3 arrive 0 => NeedsPermission
         2 c1 decide 0 keep => kept 1 released 0 undecided 0
         3 f3 arrive 0 => ok",
        "1 o1 end-order 0 => kept 0 released 1 undecided 1
         601 f3 arrive 0 => AlreadyEnded",
        "4000 o1 end-order 0 => OrderOver
         4000 f3 arrive 0 => NeedsPermission",
    ];
    for case in cases {
        check(&[SETUP, entered, case].concat());
    }
}

#[test]
fn expired_order_cannot_be_countersigned() {
    check(
        &[
            SETUP,
            "
        0 o1 order 1 until=10 => order 0
        0 o1 order 1 => order 1
        10 o2 countersign 0 => OrderOver
        10 o1 end-order 1 => kept 0 released 0 undecided 0
        10 d1 book 0-0 person=1 => NeedsPermission
    ",
        ]
        .concat(),
    );
}

/// The court and case number could identify an erased person, so even an expired order can be ended
/// once to redact them.
#[test]
fn expired_order_of_erased_person_can_be_redacted() {
    let table = "
        0 o1 order 1 until=10 => order 0
        0 o1 order 1 until=20 => order 1
        0 c1 erase 1 => ok
        9 o1 end-order 0 => kept 0 released 0 undecided 0
        10 o1 end-order 0 => OrderOver
        20 o1 end-order 1 => kept 0 released 0 undecided 0
        20 o1 end-order 1 => OrderOver
    ";
    let script = check(&[SETUP, table].concat());
    let mut orders = script.ledger.orders_from(OrderId(0));
    assert!(orders.all(|(_, order)| order.issuer.is_empty() && order.case.is_empty()));
}

/// Every legal-basis check scans the person's orders, so their number is limited. The limit counts
/// ended orders and also applies to merges.
#[test]
#[ignore = "suite: stress"]
fn orders_per_person_are_limited() {
    let mut table = String::from(SETUP);
    for number in 0..256 {
        table += &format!("1 o1 order 1 => order {number}\n");
        if number >= 15 {
            table += &format!("1 o1 end-order {number} => kept 0 released 0 undecided 0\n");
        }
    }
    table += "
        1 o1 order 1 => OutOfBounds Orders
        1 - register 2 unidentified => person 2
        1 o1 order 2 => order 256
        1 - same 2 1 => OutOfBounds Orders
        1 - register 3 unidentified => person 3
        1 - same 3 1 => person 1
    ";
    check(&table);
}
