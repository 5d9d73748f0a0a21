// SPDX-License-Identifier: GPL-3.0-or-later
//
// Error numbers for the C, and which of them each error of the browser means.
"use strict";

/* exported ERRNO, errnoOf, fail, isNamed */

/** As emscripten's errno.h has them. */
const ERRNO = {
    EAGAIN: 6, EBADF: 8, EBUSY: 10, EEXIST: 20, EFBIG: 22, EINTR: 27, EINVAL: 28, EIO: 29,
    EISDIR: 31, ENAMETOOLONG: 37, ENODEV: 43, ENOENT: 44, ENOSPC: 51, ENOTDIR: 54,
    ENOTEMPTY: 55, EPERM: 63, EROFS: 69, EXDEV: 75, ECANCELED: 11, ENOTSUP: 138,
};

/** @type {Object<string, number>} */
const BROWSER_ERRORS = {
    NotFoundError: ERRNO.ENOENT,
    TypeMismatchError: ERRNO.ENOTDIR,
    QuotaExceededError: ERRNO.ENOSPC,
    InvalidModificationError: ERRNO.ENOTEMPTY,
    // Not EACCES, for which the command would advise chown.
    NotAllowedError: ERRNO.EPERM,
    NoModificationAllowedError: ERRNO.EPERM,
    SecurityError: ERRNO.EPERM,
};

class SystemError extends Error {
    /** @param {number} errno */
    constructor(errno) {
        super("errno " + errno);
        this.errno = errno;
    }
}

/**
 * @param {number} errno
 * @returns {never}
 */
function fail(errno) {
    throw new SystemError(errno);
}

/**
 * @param {unknown} error
 * @param {string} name
 */
function isNamed(error, name) {
    return error instanceof Error && error.name === name;
}

/**
 * Any other error is a defect of these scripts. It is thrown on, and ends the command.
 * @param {unknown} error
 */
function errnoOf(error) {
    if (error instanceof SystemError)
        return error.errno;
    if (error instanceof DOMException)
        return BROWSER_ERRORS[error.name] || ERRNO.EIO;
    throw error;
}
