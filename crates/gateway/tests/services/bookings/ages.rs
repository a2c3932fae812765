//! The beds that a search offers for a patient's age.

use crate::world::{World, hospital};
use api::v1::{self, AgeGroup, BedArea};

const ADULTS: &str = "OCIMB000010";
const CHILDREN: &str = "OCIMB000022";
const MATERNITY: &str = "OCIMB000034";

#[tokio::test]
async fn age_selects_the_ward_and_rejects_a_contradiction() {
    use AgeGroup::{Adult, Paediatric, Unspecified};
    use BedArea::{General, Labour};
    let world = World::new(1).await;
    for (clues, area, group) in
        [(ADULTS, General, Adult), (CHILDREN, General, Paediatric), (MATERNITY, Labour, Adult)]
    {
        let bed = v1::BedType { area: area.into(), age_group: group.into(), ..Default::default() };
        let mut record = hospital(clues, 8);
        record.services[0].kind =
            Some(v1::ServiceKind { kind: Some(v1::service_kind::Kind::Bed(bed)) });
        world.import(vec![record]).await;
        world.report(clues, 1, 2).await;
    }
    let mut desk = world.booking().await;
    for (area, group, age_years, expected) in [
        (General, Unspecified, None, Ok(ADULTS)),
        (General, Unspecified, Some(0), Ok(CHILDREN)),
        (General, Unspecified, Some(17), Ok(CHILDREN)),
        (General, Unspecified, Some(18), Ok(ADULTS)),
        (General, Adult, Some(12), Ok(ADULTS)),
        (Labour, Unspecified, Some(16), Ok(MATERNITY)),
        (General, Adult, Some(11), Err("need.bed.age_group")),
        (General, Paediatric, Some(18), Err("need.bed.age_group")),
        (General, Unspecified, Some(131), Err("need.age_years")),
    ] {
        let bed = v1::BedNeed { area: area.into(), age_group: group.into(), ..Default::default() };
        let kind = Some(v1::need::Kind::Bed(bed));
        let need = Some(v1::Need { kind, age_years, ..Default::default() });
        let result =
            desk.search_places(v1::SearchPlacesRequest { need, ..Default::default() }).await;
        match expected {
            Ok(clues) => {
                let candidates = result.expect("search for a bed").into_inner().candidates;
                let found: Vec<_> = candidates.into_iter().map(|it| it.facility).collect();
                assert_eq!(found, [format!("facilities/{clues}")], "{group:?} {age_years:?}");
            }
            Err(field) => {
                let error = result.expect_err("the age is rejected");
                assert!(error.message().contains(field), "{error}");
            }
        }
    }
}

#[tokio::test]
async fn childrens_hospital_without_an_age_group_gets_no_adults() {
    let world = World::new(1).await;
    let area = BedArea::General.into();
    let ward = v1::service_kind::Kind::Bed(v1::BedType { area, ..Default::default() });
    let mut record = hospital(CHILDREN, 8);
    record.display_name = "Hospital Pediátrico de Ejemplo".into();
    record.services[0].kind = Some(v1::ServiceKind { kind: Some(ward) });
    world.import(vec![record]).await;
    world.report(CHILDREN, 1, 2).await;

    let mut desk = world.booking().await;
    for (age_years, expected) in [(Some(4), 1), (Some(40), 0), (None, 0)] {
        let kind = Some(v1::need::Kind::Bed(v1::BedNeed { area, ..Default::default() }));
        let need = Some(v1::Need { kind, age_years, ..Default::default() });
        let request = v1::SearchPlacesRequest { need, ..Default::default() };
        let found = desk.search_places(request).await.expect("search for a bed").into_inner();
        assert_eq!(found.candidates.len(), expected, "{age_years:?}");
    }
}
