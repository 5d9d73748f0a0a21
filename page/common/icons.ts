// SPDX-License-Identifier: GPL-3.0-or-later
//
// The icons, as outlines in a square of 24 units.

import { makeSvg } from "./dom";

const ICONS = {
    alert: "M12 4l9 16H3zM12 10v4M12 17v.1",
    card: "M6 3h9l4 4v14H6zM9 6v3M12 6v3",
    check: "M5 12.5l4.5 4.5L19 7.5",
    clock: "M12 21a9 9 0 100-18 9 9 0 000 18M12 7v5l3 2",
    disk: "M3 14l3-9h12l3 9v5H3zM3 14h18M16.5 16.5h1",
    film: "M3 5h18v14H3zM10 9l5 3-5 3z",
    folder: "M3 6h6l2 2h10v11H3z",
    globe: "M12 21a9 9 0 100-18 9 9 0 000 18M3 12h18M12 3c-5 5-5 13 0 18 5-5 5-13 0-18",
    home: "M4 11l8-7 8 7v9h-5v-6H9v6H4z",
    key: "M8 19a4 4 0 100-8 4 4 0 000 8M11 12l8-8M16 7l3 3",
    laptop: "M5 5h14v10H5zM2 19h20",
    lock: "M5 11h14v9H5zM8 11V8a4 4 0 018 0v3",
    mail: "M3 6h18v13H3zM3 7l9 7 9-7",
    moon: "M20 14A8 8 0 1110 4c-1 7 3 11 10 10",
    next: "M9 6l6 6-6 6",
    paper: "M6 3h12v18H6zM9 8h6M9 12h6M9 16h3",
    parcel: "M12 3l8 4v10l-8 4-8-4V7zM4 7l8 4 8-4M12 11v10",
    people: "M9 11a3.5 3.5 0 100-7 3.5 3.5 0 000 7M2.5 20c0-8 13-8 13 0M1" +
        "6 4.5c3 1 3 5 0 6M18 15c2 .5 3.5 2 3.5 5",
    person: "M12 11a3.5 3.5 0 100-7 3.5 3.5 0 000 7M5 20c0-8 14-8 14 0",
    phone: "M5 4h4l1.5 5L8 10.5c1 2.5 3 4.5 5.5 5.5l1.5-2.5 5 1.5v4C11 21 3 13 5 4",
    pin: "M12 21c-10-9-7-18 0-18s10 9 0 18M12 12a2 2 0 100-4 2 2 0 000 4",
    play: "M8 5l11 7-11 7z",
    plus: "M12 5v14M5 12h14",
    save: "M12 4v11M7 11l5 5 5-5M5 20h14",
    shield: "M12 3l8 3c0 8-2 12-8 15C6 18 4 14 4 6zM9 11.5l2 2 4-4",
    sound: "M4 10v4M8 7v10M12 4v16M16 8v8M20 11v2",
    still: "M3 5h18v14H3zM3 16l5-5 5 5 3-3 5 4M16 9v.1",
    stick: "M7 9h10v10a3 3 0 01-3 3h-4a3 3 0 01-3-3zM8 9V2h8v7M10.7 5v.5M13.3 5v.5",
    x: "M6 6l12 12M18 6L6 18",
};

export type Icon = keyof typeof ICONS;

export function icon(name: Icon) {
    return makeSvg("svg icon icon-" + name, { viewBox: "0 0 24 24", "aria-hidden": "true" },
        makeSvg("path", { d: ICONS[name] }));
}
