// SPDX-License-Identifier: GPL-3.0-or-later
//
// Builds elements, and updates a page by applying only the differences, so that a field keeps its
// input and a clip keeps playing. Nothing is ever inserted as markup.

/** Whatever can appear in an element. Booleans, null and undefined appear as nothing. */
export type Content = Node | string | boolean | null | undefined | Content[];

/** `false` and `undefined` leave an attribute out. A function handles the event of that name. */
export type Attributes =
    Record<string, string | number | boolean | undefined | ((event: never) => unknown)>;

const EVENTS = ["onclick", "onsubmit", "onchange", "oninput", "onkeydown", "onscroll", "ontoggle",
    "onload", "onerror", "onloadedmetadata", "oncancel"];

function setAttribute(element: Element, name: string, value: string) {
    if (name === "style") // The content security policy forbids the attribute itself.
        (element as HTMLElement).style.cssText = value;
    else
        element.setAttribute(name, value);
}

function append(element: Element, content: Content) {
    if (Array.isArray(content))
        content.forEach((one) => append(element, one));
    else if (content instanceof Node || (typeof content === "string" && content !== ""))
        element.append(content);
}

function fill<T extends Element>(element: T, classes: string[], attributes: Attributes,
    content: Content): T {
    classes.filter(Boolean).forEach((name) => element.classList.add(name));
    for (const [name, value] of Object.entries(attributes))
        if (EVENTS.includes(name))
            Reflect.set(element, name, value);
        else if (value !== false && value !== undefined)
            setAttribute(element, name, String(value));
    append(element, content);
    return element;
}

/** @param kind the tag and the classes, separated by spaces */
export function make(kind: string, attributes: Attributes, ...content: Content[]): HTMLElement {
    const [tag, ...classes] = kind.split(" ");
    return fill(document.createElement(tag), classes, attributes, content);
}

export function makeSvg(kind: string, attributes: Attributes, ...content: Content[]): SVGElement {
    const [tag, ...classes] = kind.split(" ");
    return fill(document.createElementNS("http://www.w3.org/2000/svg", tag), classes, attributes,
        content);
}

/** A node is reused only for a new one with the same identity. */
function identityOf(node: Node) {
    return node instanceof Element
        ? [node.tagName, node.id, node.getAttribute("data-does")].join() : "";
}

/** Makes the children of `shown` equal to those of `wanted`. */
export function patchChildren(shown: Element, wanted: Element) {
    const nodes = [...wanted.childNodes], identities = nodes.map(identityOf);
    const lastUse = new Map(identities.map((identity, i) => [identity, i]));
    let at = shown.firstChild;
    const dropUnusedFrom = (i: number) => {
        while (at !== null && (lastUse.get(identityOf(at)) ?? -1) < i) {
            const unused = at;
            at = at.nextSibling;
            unused.remove();
        }
    };
    for (const [i, node] of nodes.entries()) {
        dropUnusedFrom(i);
        if (at === null || identityOf(at) !== identities[i]) {
            shown.insertBefore(node, at);
            continue;
        }
        if (at instanceof Element && node instanceof Element)
            patchElement(at, node);
        else if (at.nodeValue !== node.nodeValue)
            at.nodeValue = node.nodeValue;
        at = at.nextSibling;
    }
    dropUnusedFrom(nodes.length);
}

function patchElement(shown: Element, wanted: Element) {
    for (const name of new Set([...shown.getAttributeNames(), ...wanted.getAttributeNames()])) {
        const value = wanted.getAttribute(name);
        // The user opens a <details>, and a player gets its source after it is drawn.
        if (value === null && name !== "open" && name !== "src")
            shown.removeAttribute(name);
        else if (value !== null && shown.getAttribute(name) !== value)
            setAttribute(shown, name, value);
    }
    for (const name of EVENTS)
        Reflect.set(shown, name, Reflect.get(wanted, name));
    patchChildren(shown, wanted);
}
