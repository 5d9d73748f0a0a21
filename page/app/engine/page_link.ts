// SPDX-License-Identifier: GPL-3.0-or-later
//
// The worker's messages to runner.ts.

import { type PageAnswers, type ToPage, type ToWorker } from "./messages";

const openQuestions = new Map<number, (answer: unknown) => void>();
let questionCount = 0;

export function tellPage<T extends keyof ToPage>(type: T, fields: ToPage[T],
    transfer: Transferable[] = []) {
    postMessage({ type, ...fields }, { transfer });
}

export function askPage<T extends keyof PageAnswers>(type: T, fields: ToPage[T],
    transfer: Transferable[] = []) {
    const question = ++questionCount;
    tellPage(type, { question, ...fields }, transfer);
    return new Promise<PageAnswers[T]>((resolve) =>
        openQuestions.set(question, (answer) => resolve(answer as PageAnswers[T])));
}

export function takeAnswer({ question, answer }: ToWorker["answer"]) {
    openQuestions.get(question)?.(answer);
    openQuestions.delete(question);
}

/** Something that happens again and again, and that can be waited for. */
export class Signal {
    waiting = new Set<() => void>();

    /** @param ms negative: no limit */
    wait(ms = -1): Promise<void> {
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
