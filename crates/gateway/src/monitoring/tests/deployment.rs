//! Tests of the health checks of sites and settings.

use super::problem_causes;
use crate::control::Deployment;
use crate::monitoring::check::Report;
use crate::monitoring::deployment::{SettingDigests, add_differing_settings, add_sites};
use crate::monitoring::samples::Samples;
use prost::Message;
use replica::{Member, MemberStatus, NodeId};

/// Returns the problems of nodes that are written as their sites. `?` is a node that cluster.toml
/// does not list, `-a` is down, and `+a` is a read replica.
fn site_problems(nodes: &str, document_sites: Option<&[&str]>) -> Vec<String> {
    let document_sites = document_sites.map(|sites| sites.iter().map(|&it| it.into()).collect());
    let mut deployment = Deployment { document_sites, ..Deployment::default() };
    let mut members = Vec::new();
    for (node, id) in nodes.split(' ').zip(1..) {
        if node != "?" {
            deployment.sites.insert(id, node.trim_start_matches(['-', '+']).to_owned());
        }
        members.push(MemberStatus {
            member: Member { id: NodeId(id), address: String::new() },
            is_voter: !node.starts_with('+'),
            is_read_replica: node.starts_with('+'),
            is_drained: false,
            revision: None,
            level: None,
            is_silent: node.starts_with('-'),
        });
    }

    let mut samples = Samples::default();
    add_sites(&mut samples, &deployment, &members);
    problem_causes(&samples, &Samples::default())
}

#[test]
fn site_is_a_problem_if_the_others_have_no_quorum() {
    for (nodes, sites) in [
        ("a a b b c", ""),
        ("a b c", ""),
        ("? ? ?", ""),
        ("a a a", "a"),
        ("a a a b c", "a"),
        ("a a b b", "a b"),
        ("a a b +c +c", "a"),
        ("a -a b b c", "b"),
        ("-a -a b b c", "b c"),
        ("a a b b ?", "a b"),
    ] {
        let cause =
            |site| format!("CupoSiteHoldsQuorum: Losing the site {site} would stop the cluster");
        let expected: Vec<String> = sites.split_whitespace().map(cause).collect();
        assert_eq!(site_problems(nodes, None), expected, "{nodes}");
    }
}

#[test]
fn documents_need_two_sites_if_the_nodes_have_sites() {
    assert_eq!(site_problems("a b c", Some(&["a", "elsewhere"])), [""; 0]);
    assert_eq!(site_problems("? ? ?", Some(&[])), [""; 0]);
    for sites in [&[][..], &["a"], &["a", "a"]] {
        let problems = site_problems("a b c", Some(sites));
        assert!(problems[0].starts_with("CupoDocumentsInOneSite"), "{problems:?}");
    }
}

#[test]
fn differing_setting_is_named_with_its_nodes() {
    let deployment = |settings: &[(&str, u64)]| Deployment {
        setting_digests: settings.iter().map(|(key, digest)| ((*key).into(), *digest)).collect(),
        ..Deployment::default()
    };
    let own = deployment(&[("measured_ways", 1 << 32 | 9), ("pages", 2 << 32)]);
    let other_roads = deployment(&[("measured_ways", 1 << 32 | 8), ("pages", 2 << 32)]);
    let other_release = deployment(&[("unknown", 3 << 32)]);
    let nodes = [(1, &own), (2, &other_roads), (3, &own), (4, &other_release)]
        .map(|(node, deployment)| (node, SettingDigests::new(deployment)));

    let mut samples = Samples::default();
    add_differing_settings(&mut samples, &own, &nodes.into());
    assert_eq!(
        problem_causes(&samples, &Samples::default()),
        ["CupoSettingsDiffer: The setting measured_ways differs between the nodes (1, 3 ≠ 2)"]
    );

    let bytes = SettingDigests::new(&own).encode_to_vec();
    assert_eq!(Report::decode(&bytes[..]), Ok(Report::default()), "a report skips the digests");
}
