// The published types would make all of Node's globals visible to browser code.
declare module "papaparse" {
  const papa: {
    parse(
      text: string,
      options: { delimiter: string; newline: string; skipEmptyLines: "greedy" },
    ): { data: string[][]; errors: unknown[] };
  };
  export default papa;
}
