// SPDX-License-Identifier: GPL-3.0-or-later
//
// Lets eslint read TypeScript, with Babel's parser. Debian has no typescript-eslint, and its
// @babel/eslint-parser lacks a dependency of the scope analysis, so eslint's own is used.
"use strict";

/* eslint-env node */

const path = require("path");

const folder = path.dirname(require.resolve("@babel/eslint-parser"));
const { normalizeESLintConfig } = require(path.join(folder, "configuration.cjs"));
const { LocalClient } = require(path.join(folder, "client.cjs"));
const parse = require(path.join(folder, "parse.cjs"));

const client = new LocalClient();
const visitorKeys = client.getVisitorKeys();
// The names in a parameter's type would be taken for more parameters.
const keysWithoutTypes = Object.fromEntries(Object.entries(visitorKeys).map(([node, keys]) =>
    [node, keys.filter((key) => key !== "typeAnnotation")]));

exports.parseForESLint = (text, options) => {
    const ast = parse(text, normalizeESLintConfig(options), client);
    const scopeManager = require("eslint-scope").analyze(ast,
        { ecmaVersion: 2020, sourceType: "module", childVisitorKeys: keysWithoutTypes });
    return { ast, scopeManager, visitorKeys };
};
