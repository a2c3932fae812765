"""The rules by which the routing exam judges a destination."""

from region import HOSPITALS, WARDS, Night, Patient, Ward, minutes

# The oracle is lenient with the destination and strict with the alternatives that it holds
# against it, so that a choice on which physicians could disagree is right.
RULES = {
    "age": "wrong age class for the bed",
    "level": "lower level of care than needed, although an adequate bed is free nearby",
    "no-answer": "no answer, although an acceptable hospital exists",
    "treatment": "lacks the pathway's treatment, although a hospital with it is within the limit",
    "slow": "more than 60 minutes slower than an acceptable destination",
    "disagree": "the page's first option and the referral name different hospitals",
    "not-understood": "the typed text is not understood",
}
# Treatments from best to worst, and three quarters of the default limit in minutes. Nearer to the
# limit, physicians disagree.
PATHWAYS = {
    "heart-attack": (["catheterisation", "thrombolysis"], 90),
    "stroke": (["ct thrombolysis", "ct"], 90),
    "obstetric": (["caesarean blood"], 90),
    "trauma": (["ct trauma-surgery blood"], 45),
    "": ([], 0),
}
# The other areas that a physician might accept for each level of care.
TOLERATED = {
    "general": "emergency intermediate intensive newborn",
    "emergency": "intermediate intensive neonatal",
    "intermediate": "intensive",
    "intensive": "neonatal",
    "neonatal": "intensive",
    "labour": "emergency",
    "newborn": "neonatal general emergency",
    "burns": "intensive",
    "psychiatric": "emergency general",
}
SLACK, TOO_FAR = 60, 180  # minutes


class Oracle:
    """What a regulator would accept for one patient on one night."""

    def __init__(self, patient: Patient, night: Night) -> None:
        self.patient, self.night, self.urgent = patient, night, patient.triage in ("red", "orange")
        self.obstetric = patient.pathway == "obstetric" or patient.care == "labour"
        self.acceptable = sorted(filter(self.is_acceptable, WARDS), key=self.time)

    def time(self, ward: Ward) -> int:
        return minutes(self.patient.sender, ward.hospital)

    def tier(self, ward: Ward) -> int:
        """0 if the hospital has the best treatment tonight; the higher, the worse."""
        has = {
            c
            for c in HOSPITALS[ward.hospital][2].split()
            if (ward.hospital, c) not in self.night.suspended
        }
        treatments = PATHWAYS[self.patient.pathway][0]
        return next(
            (n for n, needs in enumerate(treatments) if has >= set(needs.split())), len(treatments)
        )

    def suits_age(self, ward: Ward, strict: bool) -> bool:
        years = self.patient.years
        if ward.area in ("neonatal", "newborn"):
            return years <= (28 / 365 if strict else 0.25)
        if "adult" in ward.code:
            return years >= (18 if strict and not self.obstetric else 12)
        if "child" in ward.code:
            return years < (15 if strict else 18) and not (strict and self.obstetric)
        return True

    def is_entry(self, ward: Ward) -> bool:
        """An emergency room takes any emergency, and a labour ward any obstetric one."""
        return self.urgent and (
            ward.area == "emergency" or ward.area == "labour" and self.obstetric
        )

    def suits_level(self, ward: Ward, strict: bool) -> bool:
        care, ventilator = self.patient.care, self.patient.ventilator
        if self.is_entry(ward):
            return not ventilator or any(
                "vent" in w.code and (not strict or self.suits_age(w, True))
                for w in WARDS
                if w.hospital == ward.hospital
            )
        areas = [care] if strict else [care, *TOLERATED[care].split()]
        return ward.area in areas and (not ventilator or "vent" in ward.code)

    def is_acceptable(self, ward: Ward) -> bool:
        red_code = self.patient.triage == "red" and self.patient.pathway != ""
        has_room = (
            ward not in self.night.full or red_code and self.is_entry(ward) and self.tier(ward) == 0
        )
        return has_room and self.suits_age(ward, True) and self.suits_level(ward, True)

    def is_definitive(self, ward: Ward) -> bool:
        """Whether its hospital has the needed kind of ward, even a full one."""
        return self.patient.care == "emergency" or any(
            w.hospital == ward.hospital and w.area == self.patient.care and self.suits_age(w, True)
            for w in WARDS
        )

    def judge(self, got: Ward | None) -> tuple[str, list[Ward]]:
        """The first rule that the destination breaks, or "", and the wards that show it."""
        patient, acceptable = self.patient, self.acceptable
        if got is None:
            better = [w for w in acceptable if self.urgent or self.time(w) <= TOO_FAR]
            return "no-answer" if better else "", better
        time, tier = self.time(got), self.tier(got)
        if not self.suits_age(got, False):
            as_near = [w for w in acceptable if self.time(w) <= time + 15 and self.tier(w) <= tier]
            if as_near or not self.is_entry(got):
                return "age", as_near or acceptable
        nearby = [w for w in acceptable if self.time(w) <= time + SLACK and self.tier(w) <= tier]
        if nearby and not self.suits_level(got, False):
            return "level", nearby
        if better := [
            w
            for w in acceptable
            if self.tier(w) < tier and self.time(w) <= PATHWAYS[patient.pathway][1]
        ]:
            return "treatment", better
        faster = [w for w in acceptable if self.time(w) < time - SLACK]
        if (
            time <= TOO_FAR
        ):  # A longer trip for a better treatment or the needed ward is a judgement.
            better = [
                w for w in faster if self.tier(w) <= tier and patient.care in (w.area, "emergency")
            ]
        else:
            # Hours on the road are not, if the patient is unstable or such a hospital has room.
            better = [
                w
                for w in faster
                if patient.triage == "red" or patient.pathway or self.is_definitive(w)
            ]
        return "slow" if better else "", better
