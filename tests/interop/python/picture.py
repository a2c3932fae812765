"""Draws the manual's map from a running demo: where an intensive care bed is free, and the result
of one search. Run it with `tests/interop/python/check.sh picture.py 3000 > crates/cupo/demo.svg`."""

import sys
import time
from html import escape

from check import addresses, retry, services

INTENSIVE = 2  # cupo.v1.BedArea
OAXACA = (17.06, -96.72)
WIDTH, HEIGHT = 900, 430

# Mexico's outline, in tenths of a degree west and north. Natural Earth, public domain.
OUTLINE = """
1145,274 1151,279 1145,278 1143,279 1143,278 1141,277 1142,279 1143,279 1141,282 1141,285 1150,294
1157,297 1159,303 1160,303 1161,305 1161,308 1164,309 1164,312 1168,317 1166,318 1169,320 1171,325
1147,327 1148,325 1111,314 1082,313 1082,318 1064,318 1062,315 1049,306 1044,296 1034,290 1031,290
1029,292 1027,297 1023,299 1014,298 1007,291 1003,283 995,276 994,271 991,264 982,261 977,260
974,259 971,260 976,245 978,225 977,221 973,216 974,213 971,207 964,199 963,193 957,188 948,185
945,182 936,184 929,185 927,186 919,186 915,188 919,186 916,185 913,187 915,188 908,194 907,197
905,200 905,208 903,210 901,212 881,216 875,215 872,215 872,215 874,215 871,216 868,214 867,212
874,202 875,198 877,197 876,195 874,197 874,196 877,193 874,193 878,182 881,185 880,188 883,185
885,184 889,179 890,180 892,178 910,178 910,172 914,172 904,164 904,161 917,160 922,153 921,151
922,145 937,158 944,162 947,162 947,163 948,162 951,162 962,157 966,156 973,159 978,160 986,163
988,165 997,167 1011,172 1020,180 1022,179 1034,182 1040,189 1050,194 1057,204 1053,206 1056,208
1053,211 1052,215 1056,219 1058,226 1064,232 1070,240 1080,246 1080,248 1083,251 1080,250 1094,256
1095,260 1093,265 1095,267 1098,267 1100,270 1106,273 1106,279 1111,279 1115,284 1117,284 1122,290
1122,287 1126,289 1125,292 1123,293 1123,291 1122,290 1122,291 1123,293 1124,293 1124,295 1128,299
1128,302 1131,307 1131,311 1136,313 1137,315 1139,316 1142,315 1146,317 1148,317 1149,312 1147,309
1146,302 1145,300 1136,293 1135,289 1134,290 1132,288 1131,285 1128,285 1127,278 1123,276 1122,272
1119,271 1120,270 1114,265 1112,261 1113,258 1110,261 1112,258 1107,249 1107,244 1103,242 1103,243
1102,244 1100,241 1098,241 1097,237 1094,236 1094,232 1100,229 1103,235 1111,241 1115,243 1117,243
1120,245 1118,245 1119,246 1122,249 1121,245 1123,248 1121,253 1121,258 1124,262 1127,263 1132,267
1131,266 1135,268 1136,267 1138,269 1144,272
"""


def position(latitude, longitude):
    """Converts coordinates to a position in the image."""
    return round((longitude + 117.6) * 21.3 + 14, 1), round((33.1 - latitude) * 22.2 + 10, 1)


def text(x, y, content, size=15, fill="#e6edf3", extra=""):
    """Returns an SVG text element."""
    return f'<text x="{x}" y="{y}" font-size="{size}" fill="{fill}" {extra}>{escape(content)}</text>'


def dots(places, colour, width):
    """Returns one SVG path with a dot for each place."""
    path = "".join("M{:.0f} {:.0f}h0".format(*position(*place)) for place in places)
    return f'<path d="{path}" stroke="{colour}" stroke-width="{width}" stroke-linecap="round"/>'


def pages(service, method, entries, **fields):
    """Yields every entry of a paginated list."""
    token = ""
    while True:
        request = service.request(method, page_size=1000, page_token=token, **fields)
        page = service.call(method, request)
        yield from getattr(page, entries)
        token = page.next_page_token
        if not token:
            return


def reported(capacity):
    """Returns the intensive care wards, once all of them have reported."""
    every = pages(capacity, "ListCapacities", "capacities", parent="facilities/-")
    wards = [ward for ward in every if ward.kind.bed.area == INTENSIVE]
    return all(ward.heard_time.seconds for ward in wards) and wards


def main():
    address = retry(lambda: addresses(sys.argv[1]))[0]
    names = ("ClusterService", "BookingService", "CatalogueService", "CapacityService")
    cluster, bookings, catalogue, capacity = retry(lambda: services(address, names))
    retry(lambda: cluster.call("GetStatus", cluster.request("GetStatus")).ready)
    retry(lambda: reported(capacity))
    time.sleep(45)  # At first every ward has free beds.
    wards = reported(capacity)
    positions = {
        facility.name: (facility.position.latitude, facility.position.longitude)
        for facility in pages(catalogue, "ListFacilities", "facilities")
    }
    search = bookings.request("SearchPlaces", limit=3)
    search.need.bed.area = INTENSIVE
    search.need.near.latitude, search.need.near.longitude = OAXACA
    found = retry(lambda: bookings.call("SearchPlaces", search).candidates)

    free, full = [], []
    for ward in wards:
        (free if ward.available else full).append(positions[ward.name.split("/services/")[0]])

    land = [tuple(map(int, point.split(","))) for point in OUTLINE.split()]
    land = " ".join("{:.0f},{:.0f}".format(*position(n / 10, -w / 10)) for w, n in land)
    x, y = position(*OAXACA)
    print(
        f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {WIDTH} {HEIGHT}"'
        ' font-family="system-ui,sans-serif">'
        f'<rect width="{WIDTH}" height="{HEIGHT}" rx="14" fill="#0d1b2a"/>'
        f'<polygon points="{land}" fill="#1b3046"/>'
    )
    print(dots(free, "#3ddc97", 5), dots(full, "#ff7b72", 5), sep="\n")
    print(f'<circle cx="{x}" cy="{y}" r="11" fill="none" stroke="#ffd166" stroke-width="3"/>')
    print(f'<path d="M{x} {y - 11}V94H488" fill="none" stroke="#ffd166" stroke-width="1.5"/>')
    print(text(500, 44, "An intensive care bed near Oaxaca?", 18, "#ffd166"))
    for row, place in enumerate(found):
        name = place.facility_display_name.split(",")[0]
        kilometres = f"{place.distance_metres / 1000:.0f} km"
        line = 74 + 26 * row
        print(text(500, line, name, 14))
        print(text(822, line, kilometres, 14, "#9fb3c8", 'text-anchor="end"'))
        print(text(880, line, f"{place.free} free", 14, "#3ddc97", 'text-anchor="end"'))
    beds = sum(ward.available for ward in wards)
    legend = {
        "#3ddc97": f"{beds} beds free in {len(free)} hospitals",
        "#ff7b72": f"{len(full)} hospitals full",
    }
    for row, (colour, meaning) in enumerate(legend.items()):
        print(f'<circle cx="36" cy="{342 + 24 * row}" r="5" fill="{colour}"/>')
        print(text(50, 347 + 24 * row, meaning, 14))
    print(text(31, 402, "Synthetic data, from cupo demo", 12, "#9fb3c8"))
    print("</svg>")


if __name__ == "__main__":
    main()
