// The published types would make all of Node's globals visible to browser code.
declare module "papaparse" {
  const papa: {
    parse(
      text: string,
      options: {
        delimiter: string;
        newline: string;
        skipEmptyLines: "greedy" | false;
        preview?: number;
      },
    ): { data: string[][]; errors: { index: number }[] };
    unparse(
      rows: readonly (readonly string[])[],
      options: { delimiter: string; newline: string; quotes?: boolean },
    ): string;
  };
  export default papa;
}
