// SPDX-License-Identifier: GPL-3.0-or-later
//
// The worker's messages to runner.js.

const openQuestions: Map<number, (answer: any) => void> = new Map();
let questionCount = 0;

export function tellPage(type: string, fields: object = {}, transfer: Transferable[] = []) {
    postMessage({ type, ...fields }, transfer);
}

export function askPage(type: string, fields: object): Promise<any> {
    const question = ++questionCount;
    tellPage(type, { question, ...fields });
    return new Promise((resolve) => openQuestions.set(question, resolve));
}

export function takeAnswer({ question, answer }: {question: number, answer: any}) {
    openQuestions.get(question)?.(answer);
    openQuestions.delete(question);
}

/** Something that happens again and again, and that can be waited for. */
export class Signal {
    constructor() {
        this.waiting = new Set() as Set<() => void>;
    }

    /** @param ms negative: no limit */
    wait(ms: number = -1): Promise<void> {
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
