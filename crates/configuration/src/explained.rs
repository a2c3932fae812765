//! What is wrong with a configuration, as people are told it.

use crate::ConfigurationError;
use terminal::Exit;
use terminal::{Explain, Explanation};

impl Explain for ConfigurationError {
    fn explain(&self) -> Explanation {
        match self {
            Self::Unreadable { file, error } => Explanation::new(
                Exit::Usage,
                "CONFIGURATION_UNREADABLE",
                [format!("no puedo leer {file}"), format!("cannot read {file}")],
                [error.to_string(), error.to_string()],
                [
                    "revisa la ruta y los permisos; cluster/three tiene un ejemplo",
                    "check the path and its permissions; cluster/three has an example",
                ],
            ),
            Self::Syntax { file, problem } => Explanation::new(
                Exit::Usage,
                "CONFIGURATION_SYNTAX",
                [
                    format!("{file} tiene un error de sintaxis"),
                    format!("{file} has a syntax error"),
                ],
                [problem, problem],
                [
                    "corrige el archivo; es TOML, y cluster/three tiene un ejemplo",
                    "correct the file; it is TOML, and cluster/three has an example",
                ],
            ),
            Self::UnknownKey { key, origin, nearest } => unknown(
                "CONFIGURATION_KEY_UNKNOWN",
                [
                    format!("no conozco la clave {key} ({origin})"),
                    format!("unknown key {key} ({origin})"),
                ],
                nearest,
            ),
            Self::UnknownVariable { name, nearest } => unknown(
                "VARIABLE_UNKNOWN",
                [format!("no conozco la variable {name}"), format!("unknown variable {name}")],
                nearest,
            ),
            Self::WrongType { key, origin, found, expected } => Explanation::new(
                Exit::Usage,
                "CONFIGURATION_TYPE",
                [
                    format!("{key} ({origin}) no lleva {}", found_in_spanish(found)),
                    format!("{key} ({origin}) does not take {found}"),
                ],
                [format!("se esperaba {expected}"), format!("{expected} was expected")],
                CORRECT,
            ),
            Self::OutOfBounds { key, value, bound } => Explanation::new(
                Exit::Usage,
                "CONFIGURATION_OUT_OF_BOUNDS",
                [format!("{key} no puede ser {value}"), format!("{key} cannot be {value}")],
                [format!("admite {}", bound[0]), format!("it takes {}", bound[1])],
                CORRECT,
            ),
            Self::SharedAddress { one, other, address } => shared_address(*one, *other, address),
            Self::OtherListen { node, listen, member } => other_listen(*node, listen, member),
            Self::OutsideJurisdiction { here, allowed } => outside(here, allowed),
            Self::NotLoopback { address, missing } => not_loopback(address, missing),
        }
    }
}

fn found_in_spanish(found: &str) -> String {
    match found {
        "sequence" => "una lista".into(),
        "map" => "una tabla".into(),
        value => terminal::spanish(value),
    }
}

fn unknown(reason: &str, what: [String; 2], nearest: &str) -> Explanation {
    Explanation::new(
        Exit::Usage,
        reason,
        what,
        [
            "mal escrita no tendría efecto, así que se rechaza",
            "a misspelt one would have no effect, so it is refused",
        ],
        [format!("¿quisiste decir {nearest}?"), format!("did you mean {nearest}?")],
    )
}

fn outside(here: &str, allowed: &str) -> Explanation {
    Explanation::new(
        Exit::Denied,
        "JURISDICTION_REFUSED",
        [
            format!("un nodo en {here} no puede guardar los datos de este clúster"),
            format!("a node in {here} must not keep this cluster's data"),
        ],
        [
            format!("cluster.toml solo admite {allowed}"),
            format!("cluster.toml allows only {allowed}"),
        ],
        [
            "lleva el nodo a una de esas jurisdicciones e indícala en node.toml (jurisdiction)",
            "move the node to one of these jurisdictions and set it in node.toml (jurisdiction)",
        ],
    )
}

fn shared_address(one: u64, other: u64, address: &str) -> Explanation {
    Explanation::new(
        Exit::Usage,
        "MEMBERS_SHARE_ADDRESS",
        [
            format!("los nodos {one} y {other} necesitan la misma dirección {address}"),
            format!("nodes {one} and {other} both need the address {address}"),
        ],
        [
            "cada nodo escucha en su puerto y, para sus pares, en ese más peer_port_offset",
            "each node listens on its port and, to its peers, on that plus peer_port_offset",
        ],
        ["da a cada uno puertos propios", "give each of them ports of its own"],
    )
}

fn other_listen(node: u64, listen: &str, member: &str) -> Explanation {
    Explanation::new(
        Exit::Usage,
        "LISTEN_IS_NOT_MEMBER",
        [
            format!("el nodo {node} escucharía en {listen}, no en {member}"),
            format!("node {node} would listen on {listen}, not on {member}"),
        ],
        [
            "los demás lo buscan donde dice cluster.toml",
            "the others look for it where cluster.toml says",
        ],
        [
            "iguala listen y la dirección de este nodo en cluster.toml",
            "make listen equal to this node's address in cluster.toml",
        ],
    )
}

fn not_loopback(address: &str, missing: &str) -> Explanation {
    Explanation::new(
        Exit::Denied,
        "NOT_LOOPBACK",
        [
            format!("{address} no es una dirección de esta máquina"),
            format!("{address} is not a loopback address"),
        ],
        [
            format!("falta {missing}: desde otra máquina, cualquiera podría leer y reservar"),
            format!("{missing} is missing: from another machine, anybody could read and book"),
        ],
        [
            format!(
                "indica {missing} en el archivo del nodo, como en cluster/machines, o usa 127.0.0.1"
            ),
            format!("set {missing} in the node's file, as in cluster/machines, or use 127.0.0.1"),
        ],
    )
}

const CORRECT: [&str; 2] = [
    "corrige el valor; cupo config check dice de dónde viene cada uno",
    "correct the value; cupo config check shows where each one comes from",
];
