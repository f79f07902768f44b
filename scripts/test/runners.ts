/** Runs each kind of test tool and reads its report. */
import { existsSync, globSync, readFileSync, writeFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { basename, dirname, join, relative, resolve, sep } from "node:path";
import { root, toolPath } from "../workspace.ts";
import { run, runFolder } from "./processes.ts";
import { failure, nothing, type Outcome, say, sayName, withCause } from "./report.ts";

/** One execution of a suite. */
interface SuiteRun {
  readonly name: string;
  /** On the clock of `performance.now()`. */
  readonly deadlineMs: number;
  /** Parts of the paths of the files to run; all files if empty. */
  readonly filters: readonly string[];
  /** Paths of files to leave out. */
  readonly excluded: readonly string[];
  /** See idle-time.ts. */
  readonly isOnIdleTime: boolean;
}

/** With `isAside`, another suite is printing, so output is held back until the end. */
export type Runner = (suite: SuiteRun, isAside: boolean) => Promise<Outcome>;

/** Runs a tool that passes or fails by its exit code. Its output is shown only on failure. */
export function check(command: string, ...args: string[]): Runner {
  return async (suite, isAside) => {
    const { code, output, late } = await run(suite, toolPath(command), args, { quiet: true });
    if (code === 0) return { ...nothing, passed: 1 };
    if (isAside) sayName(suite.name);
    say(output.trim());
    return failure(`${suite.name}: ${late ?? `\`${[command, ...args].join(" ")}\` finds fault`}`);
  };
}

/** Type-checks the source files of every project. Tests are checked by the linter. */
export async function types(suite: SuiteRun): Promise<Outcome> {
  const patterns = [
    "tsconfig.json",
    "client/translation/tsconfig.json",
    "{client,server,shared}/{,src/**/}tsconfig{,.node}.json",
  ];
  const projects = (await sourceProjects(suite, globSync(patterns, { cwd: root }))).values();
  const wrong: string[] = [];
  const checkNext = async (): Promise<void> => {
    for (const { name, path } of projects) {
      // Several checkers for one project do a third of the work twice.
      const args = ["-p", path, "--checkers", "1"];
      args.push(
        "--incremental",
        "--tsBuildInfoFile",
        join(root, "build/types", `${basename(path)}.tsbuildinfo`),
      );
      const { code, output, late } = await run(suite, toolPath("tsc"), args, { quiet: true });
      if (code === 0) continue;
      say(`${name}:\n${output.trim()}`);
      wrong.push(late ?? name);
    }
  };
  await Promise.all(Array.from({ length: availableParallelism() }, checkNext));
  if (wrong.length === 0) return { ...nothing, passed: 1 };
  return failure(`types: ${wrong.join(", ")}`);
}

/**
 * Writes copies of the projects without their tests; the originals keep them for editors and the linter.
 * Projects with the same options become one, so that their common imports are checked once.
 */
async function sourceProjects(
  suite: SuiteRun,
  projects: readonly string[],
): Promise<{ name: string; path: string }[]> {
  const read = await Promise.all(
    projects.map(async (project) => {
      const shown = await run(suite, toolPath("tsc"), ["-p", project, "--showConfig"], {
        quiet: true,
      });
      if (shown.code !== 0) return { project, key: project };
      const config = JSON.parse(shown.output) as {
        compilerOptions: { lib: string[] };
        files: string[];
      };
      const files = config.files
        .filter((file) => !/\.(test|contract|laws)\.tsx?$/.test(file))
        .map((file) => resolve(root, dirname(project), file));
      // Another project's imports could bring DOM types into one that must not have them.
      const mayMerge = config.compilerOptions.lib.includes("dom");
      return {
        project,
        files,
        key: mayMerge ? JSON.stringify(config.compilerOptions) : project,
      };
    }),
  );
  return [...Map.groupBy(read, ({ key }) => key).values()].map((group) => {
    const names = group.map(({ project }) => project);
    const [first = ""] = names;
    const files = group.flatMap((each) => each.files ?? []);
    // Checking the original reports why it could not be read.
    if (files.length === 0) return { name: first, path: first };
    const path = join(runFolder, first.replaceAll(sep, "-"));
    writeFileSync(path, JSON.stringify({ extends: join(root, first), files, include: [] }));
    return { name: names.join(", "), path };
  });
}

/** The fields used from vitest's `json` reporter. */
interface VitestReport {
  readonly testResults: readonly {
    readonly name: string;
    readonly status: string;
    readonly message: string;
    readonly startTime: number;
    readonly endTime: number;
    readonly assertionResults: readonly {
      readonly status: string;
      readonly fullName: string;
      readonly failureMessages: readonly string[];
    }[];
  }[];
}

/** `workers` overrides the number in vitest.config.ts. */
export function vitest(projects: readonly string[], workers?: number): Runner {
  return async (suite, isAside) => {
    const file = join(runFolder, `${suite.name}.json`);
    const errorsFile = join(runFolder, `${suite.name}-errors.json`);
    // Vitest colours its output whenever CI is set, even without a terminal.
    const env = {
      ...(!process.stdout.isTTY && { NO_COLOR: "1" }),
      SKEIN_TEST_IDLE_TIME: suite.isOnIdleTime ? "1" : "0",
    };
    const args = [
      "run",
      ...projects.map((project) => `--project=${project}`),
      ...(workers === undefined ? [] : [`--maxWorkers=${workers}`]),
      "--passWithNoTests",
      "--reporter=default",
      "--reporter=json",
      "--reporter=./scripts/test/error-reporter.ts",
      `--outputFile.json=${file}`,
      ...suite.filters,
    ];
    const { code, late, output } = await run(suite, toolPath("vitest"), args, {
      // Its --exclude flag does not reach the projects in vitest.config.ts.
      env: { ...env, SKEIN_TEST_EXCLUDE: suite.excluded.join(","), SKEIN_TEST_ERRORS: errorsFile },
      quiet: isAside,
      hasOwnSession: suite.isOnIdleTime,
    });
    if (isAside) {
      sayName(suite.name);
      say(output);
    }
    let passed = 0;
    const skipped: string[] = [];
    const failures: string[] = [];
    const found = readReport<VitestReport>(file);
    for (const result of found?.testResults ?? []) {
      const path = result.name.replace(`${root}/`, "");
      let failedHere = 0;
      for (const test of result.assertionResults) {
        if (test.status === "passed") passed++;
        else if (test.status !== "failed") skipped.push(`${path}: ${test.fullName}`);
        else
          failedHere = failures.push(
            withCause(`${path}: ${test.fullName}`, test.failureMessages[0]),
          );
      }
      // A file that could not be loaded, or a hook that threw.
      if (result.status === "failed" && failedHere === 0) {
        failures.push(withCause(`${path}: does not run`, result.message));
      }
      const unfinished = result.assertionResults.find(({ status }) => status === "pending");
      if (unfinished !== undefined)
        failures.push(`${path}: ${unfinished.fullName}: did not finish`);
    }
    for (const error of new Set(readReport<string[]>(errorsFile))) {
      failures.push(withCause(`${suite.name}: unhandled error`, error));
    }
    failures.push(...runFailures(suite, failures.length, code, found, late));
    const files = (found?.testResults ?? []).map(({ name, startTime, endTime }) => ({
      path: relative(root, name),
      ms: endTime - startTime,
    }));
    return { passed, failed: failures.length, skipped, failures, files };
  };
}

/** The fields used from Playwright's `json` reporter. */
interface PlaywrightReport {
  readonly stats: { readonly expected: number };
  readonly suites: readonly PlaywrightSuite[];
}

interface PlaywrightSuite {
  readonly title: string;
  readonly suites?: readonly PlaywrightSuite[];
  readonly specs: readonly {
    readonly title: string;
    readonly tests: readonly {
      readonly status: string;
      readonly results: readonly {
        readonly duration: number;
        readonly error?: { readonly stack?: string };
      }[];
    }[];
  }[];
}

export function playwright(config: string, projects: readonly string[] = []): Runner {
  return async (suite, isAside) => {
    const built = await run(suite, join(root, "scripts/build.ts"), []);
    if (built.code !== 0) return failure(`${suite.name}: the client does not build`);

    const file = join(runFolder, `${suite.name}.json`);
    const output = join(runFolder, suite.name);
    const args = ["test", `--config=${config}`, `--output=${output}`, "--pass-with-no-tests"];
    args.push(...projects.map((project) => `--project=${project}`));
    if (suite.excluded.length > 0) {
      args.push(`--grep-invert=(^| )(${suite.excluded.map((path) => basename(path)).join("|")})`);
    }
    const env = { PLAYWRIGHT_JSON_OUTPUT_FILE: file };
    const ran = await run(suite, toolPath("playwright"), [...args, ...suite.filters], {
      env,
      quiet: isAside,
    });
    if (isAside) {
      sayName(suite.name);
      say(ran.output);
    }
    const found = readReport<PlaywrightReport>(file);
    const tests = (found?.suites ?? []).flatMap((inner) => testsOf(inner, "test/browser"));
    const skipped = tests.filter(({ status }) => status === "skipped").map(({ title }) => title);
    const failures = tests
      .filter(({ status }) => status !== "expected" && status !== "skipped")
      .map(({ title, stack }) => withCause(title, stack));
    failures.push(...runFailures(suite, failures.length, ran.code, found, ran.late));
    const files = (found?.suites ?? []).map((inner) => ({
      path: `test/browser/${inner.title}`,
      ms: durationMs(inner),
    }));
    return {
      passed: found?.stats.expected ?? 0,
      failed: failures.length,
      skipped,
      failures,
      files,
    };
  };
}

function durationMs({ specs, suites = [] }: PlaywrightSuite): number {
  const results = specs.flatMap(({ tests }) => tests).flatMap((test) => test.results);
  const parts = [...results.map(({ duration }) => duration), ...suites.map(durationMs)];
  return parts.reduce((sum, ms) => sum + ms, 0);
}

function testsOf(
  suite: PlaywrightSuite,
  path: string,
): { title: string; status: string; stack: string | undefined }[] {
  const here = `${path}${path === "test/browser" ? "/" : " › "}${suite.title}`;
  const own = suite.specs.flatMap((spec) =>
    spec.tests.map(({ status, results }) => ({
      title: `${here}: ${spec.title}`,
      status,
      stack: results[0]?.error?.stack,
    })),
  );
  return [...own, ...(suite.suites ?? []).flatMap((child) => testsOf(child, here))];
}

/**
 * Failures that belong to no test: a crash, an unhandled rejection, a timeout or a missing report.
 */
function runFailures(
  suite: SuiteRun,
  failuresKnown: number,
  code: number,
  found: unknown,
  late: string | undefined,
): string[] {
  if (late !== undefined) return [`${suite.name}: ${late}`];
  if (found === undefined) return [`${suite.name}: there is no report`];
  return code !== 0 && failuresKnown === 0 ? [`${suite.name}: see above`] : [];
}

function readReport<Report>(file: string): Report | undefined {
  return existsSync(file) ? (JSON.parse(readFileSync(file, "utf8")) as Report) : undefined;
}
