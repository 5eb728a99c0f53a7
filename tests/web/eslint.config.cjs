// This file uses CommonJS because scripts/tidy provides the packages through NODE_PATH, which `import` ignores.
const js = require('@eslint/js');
const stylistic = require('@stylistic/eslint-plugin');
const globals = require('globals');

module.exports = [
  js.configs.recommended,
  {
    // The pages aren't transpiled, so this limits the syntax that browsers must support.
    languageOptions: {ecmaVersion: 2020, sourceType: 'module', globals: globals.browser},
    plugins: {'@stylistic': stylistic},
    rules: {
      '@stylistic/max-len': ['error', 160],
      '@stylistic/no-extra-semi': 'error',
      '@stylistic/no-mixed-spaces-and-tabs': 'error',
      '@stylistic/quotes': ['error', 'single'],
      '@stylistic/semi': 'error',
      'complexity': ['error', 25],
      'eqeqeq': 'error',
      'max-lines': ['error', 300],
      'no-eval': 'error',
      'no-implied-eval': 'error',
      'no-inner-declarations': ['error', 'functions', {blockScopedFunctions: 'disallow'}],
      'no-new-func': 'error',
      'no-restricted-properties': ['error', {property: 'innerHTML'}, {property: 'insertAdjacentHTML'}, {object: 'document', property: 'write'}],
      'no-shadow': 'error',
      'no-var': 'error',
      'prefer-const': 'error',
    },
  },
];
