import js from "@eslint/js";
import globals from "globals";

// The dashboard runs in a browser, all other scripts on Node.js.
const dashboard = ["**/src/main/resources/**"];

export default [
  js.configs.recommended,
  { rules: { eqeqeq: "error", "no-var": "error", "prefer-const": "error" } },
  { files: dashboard.map((folder) => `${folder}/*.{js,mjs}`), languageOptions: { globals: globals.browser } },
  { ignores: dashboard, languageOptions: { globals: globals.node } },
];
