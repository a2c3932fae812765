"""A referral desk that uses the web pages and the JSON API."""

import json
import re
import secrets
import time
from html.parser import HTMLParser
from typing import Any, NamedTuple
from urllib import error, parse, request

from region import AREA_NAMES, CLUES, Patient, Ward
from sample_cluster import Cluster


class Form(NamedTuple):
    action: str
    fields: dict[str, str]


class Page(HTMLParser):
    """A page's forms, its buttons with their labels, and its visible text."""

    def __init__(self, url: str, html: str) -> None:
        super().__init__()
        self.url, self.text, self.forms = url, "", [Form(url, {})]
        self.buttons: list[tuple[str, Form]] = []
        self.open_button = (0, self.forms[0])
        self.feed(html)

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        given, form = {key: value or "" for key, value in attrs}, self.forms[-1]
        pair = {given["name"]: given.get("value", "")} if "name" in given else {}
        if tag == "form":
            self.forms.append(Form(parse.urljoin(self.url, given.get("action", "")), {}))
        elif tag == "input" and (
            given.get("type") not in ("checkbox", "radio") or "checked" in given
        ):
            form.fields.update(pair)
        elif tag == "button":
            self.open_button = (len(self.text), Form(form.action, form.fields | pair))

    def handle_endtag(self, tag: str) -> None:
        if tag == "button":
            self.buttons.append((self.text[self.open_button[0] :].strip(), self.open_button[1]))

    def handle_data(self, data: str) -> None:
        self.text += data + " "

    def form_with(self, name: str) -> Form:
        return next(form for form in self.forms if name in form.fields)

    def button(self, pattern: str) -> Form | None:
        return next(
            (form for label, form in self.buttons if re.match(pattern, label, re.IGNORECASE)), None
        )


def first_ward(text: str) -> Ward | None:
    found = re.search(r"facilities/(\w+)/services/([\w-]+)", parse.unquote(text))
    return (
        Ward(next(name for name in CLUES if CLUES[name] == found[1]), found[2]) if found else None
    )


CODES = {"heart-attack": "infarto", "stroke": "cerebro", "obstetric": "mater", "trauma": "trauma"}
BED_BUTTONS = {
    "intensive": "UCI$",
    "emergency": "Urgencias$",
    "general": "Hospitalizaci",
    "labour": "Labor$",
}
NAMES_A_BED = (
    r"\b(u[ct]i[np]?|urg\w*|piso|h?osp\w*|toco\w*|labor|cuneros?|quemados|terapia|cuidados|cama)\b"
)


class Desk:
    """One sender's desk, signed in to the web pages and to the JSON API."""

    def __init__(self, cluster: Cluster, sender: str) -> None:
        self.url, self.clues = cluster.url, CLUES[sender]
        self.token = cluster.run(
            f"token issue --keys issuer.toml --for desk:{self.clues[-1]} "
            f"--facility {self.clues} --institution IMB"
        ).strip()
        self.browser = request.build_opener(request.ProxyHandler({}), request.HTTPCookieProcessor())
        self.submit(self.visit(f"{self.url}/web/desk/").form_with("token"), token=self.token)

    def send(self, url: str, body: bytes | None, headers: dict[str, str]) -> Any:
        try:
            return self.browser.open(request.Request(url, body, headers), timeout=60)
        except error.HTTPError as refusal:
            if refusal.code in (401, 429) or refusal.code >= 500:
                raise
            return refusal

    def visit(self, url: str, body: bytes | None = None) -> Page:
        answer = self.send(url, body, {"accept-language": "es-MX", "origin": self.url})
        return Page(answer.geturl(), answer.read().decode())

    def submit(self, form: Form, **typed: str) -> Page:
        return self.visit(form.action, parse.urlencode(form.fields | typed).encode())

    def call(self, path: str, body: dict[str, Any] | None = None) -> Any:
        headers = {"authorization": f"Bearer {self.token}", "content-type": "application/json"}
        return json.load(
            self.send(f"{self.url}/v1/{path}", json.dumps(body).encode() if body else None, headers)
        )

    def settle(self, name: str) -> Ward | None:
        """Closes a referral, and returns the ward that it booked or else asked first."""
        for _ in range(6):
            referral = self.call(name)["referral"]
            if ward := first_ward(
                json.dumps([referral.get("acknowledgement"), referral.get("offers")])
            ):
                break
            time.sleep(0.05)
        if refusal := self.call(f"{name}:close", {"reason": "CLOSE_REASON_WITHDRAWN"}).get("error"):
            raise RuntimeError(f"{name} stays open: {refusal}")
        return ward

    def refer(self, patient: Patient) -> Ward | None:
        def enum(prefix: str, word: str) -> str:
            return f"{prefix}_{word or 'unspecified'}".upper().replace("-", "_")

        kind = enum("standing", "newborn" if patient.years <= 28 / 365 else "unidentified")
        label = {"kind": kind, "clues": self.clues, "label": f"P{secrets.randbelow(10**12)}"}
        person = self.call("people", {"person": {"temporary": label}})["number"]
        bed = {
            "area": enum("bed_area", AREA_NAMES.get(patient.care, patient.care)),
            "ventilator": patient.ventilator,
        }
        need = {
            "bed": bed,
            "ageYears": int(patient.years),
            "sex": enum("sex", patient.sex),
            "pathway": enum("pathway", patient.pathway),
        }
        made = self.call(
            "referrals",
            {
                "origin": f"facilities/{self.clues}",
                "person": person,
                "need": need,
                "triage": enum("triage", patient.triage),
            },
        )
        return self.settle(made["name"]) if "name" in made else None

    def type(self, patient: Patient) -> Ward | str | None:
        """The first ward offered, or None, "not-understood" or an unanswerable "question"."""
        page = self.submit(self.visit(f"{self.url}/web/desk/?board=1").form_with("unknown"))
        page = self.submit(page.form_with("need"), need=patient.text)
        for _ in range(4):
            if page.button("Sí, activar"):
                agreed = patient.pathway and page.button(f"Sí, activar.*{CODES[patient.pathway]}")
                answer = agreed or page.button(r"No\b")
            elif ward := first_ward(
                " ".join(value for form in page.forms for value in form.fields.values())
            ):
                return ward
            elif form := page.button("Referir"):
                # The page names no ward, as for a yellow patient: follow its own button.
                number = re.search(r"[Rr]eferencia\s+(\d+)", self.submit(form).text)
                return self.settle(f"referrals/{number[1]}") if number else None
            elif re.search("no se reconoce|indica un tipo de cama", page.text, re.IGNORECASE):
                # Asking for the bed is sensible, unless the text names it or describes a pathway.
                if patient.pathway or re.search(NAMES_A_BED, patient.text, re.IGNORECASE):
                    return "not-understood"
                answer = (
                    page.button(BED_BUTTONS[patient.care]) if patient.care in BED_BUTTONS else None
                )
            else:
                return "question" if re.search(r"¿(?!Qué necesita)", page.text) else None
            if not answer:
                return "question"
            page = self.submit(answer)
        return "not-understood"
