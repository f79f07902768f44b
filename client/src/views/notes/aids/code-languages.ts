/** The languages that can be highlighted, with their menu labels. */
// Untranslated: names of programming languages.
export const codeLanguages: readonly (readonly [language: string, name: string])[] = [
  ["bash", "Shell"],
  ["c", "C"],
  ["cpp", "C++"],
  ["css", "CSS"],
  ["diff", "Diff"],
  ["go", "Go"],
  ["xml", "HTML, XML"],
  ["java", "Java"],
  ["javascript", "JavaScript"],
  ["json", "JSON"],
  ["markdown", "Markdown"],
  ["python", "Python"],
  ["rust", "Rust"],
  ["sql", "SQL"],
  ["typescript", "TypeScript"],
  ["yaml", "YAML"],
];

/** Other names that people write after a code fence. */
const aliases: Readonly<Record<string, string>> = {
  sh: "bash",
  shell: "bash",
  zsh: "bash",
  "c++": "cpp",
  js: "javascript",
  jsx: "javascript",
  ts: "typescript",
  tsx: "typescript",
  py: "python",
  rs: "rust",
  html: "xml",
  svg: "xml",
  md: "markdown",
  yml: "yaml",
  patch: "diff",
  golang: "go",
  h: "c",
  hpp: "cpp",
};

export function languageOf(written: string): string {
  const name = written.toLowerCase();
  return Object.hasOwn(aliases, name) ? (aliases[name] ?? name) : name;
}
