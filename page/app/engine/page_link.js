// SPDX-License-Identifier: GPL-3.0-or-later
//
// The worker's messages to runner.js.
"use strict";

/* exported Signal, askPage, takeAnswer, tellPage */

/** @type {Map<number, (answer: any) => void>} */
const openQuestions = new Map();
let questionCount = 0;

/**
 * @param {string} type
 * @param {object} [fields]
 * @param {Transferable[]} [transfer]
 */
function tellPage(type, fields = {}, transfer = []) {
    postMessage({ type, ...fields }, transfer);
}

/**
 * @param {string} type
 * @param {object} fields
 * @returns {Promise<any>}
 */
function askPage(type, fields) {
    const question = ++questionCount;
    tellPage(type, { question, ...fields });
    return new Promise((resolve) => openQuestions.set(question, resolve));
}

/** @param {{question: number, answer: any}} message */
function takeAnswer({ question, answer }) {
    openQuestions.get(question)?.(answer);
    openQuestions.delete(question);
}

/** Something that happens again and again, and that can be waited for. */
class Signal {
    constructor() {
        /** @type {Set<() => void>} */
        this.waiting = new Set();
    }

    /**
     * @param {number} [ms] negative: no limit
     * @returns {Promise<void>}
     */
    wait(ms = -1) {
        return new Promise((resolve) => {
            const end = () => {
                clearTimeout(timer);
                this.waiting.delete(end);
                resolve();
            };
            const timer = ms < 0 ? undefined : setTimeout(end, Math.ceil(ms));
            this.waiting.add(end);
        });
    }

    raise() {
        this.waiting.forEach((end) => end());
    }
}
