/** What former members cost a space (docs/benchmarks.md). */
import type { Bench, Figure } from "./figure.ts";
import { measureVisitors } from "./turnover/visitors.ts";
import { measureClub } from "./turnover/club.ts";

export const turnoverBench: Bench = {
  name: "turnover",
  about: "a space of 20 after 100 visitors, and a club of 400 after 1,000 departures",
  parts: ["visitors", "club"],
  async run(say, isShort, part) {
    const [members, visitors] = isShort ? [4, 5] : [20, 100];
    const club = isShort
      ? { members: 10, years: 2, departures: 25 }
      : { members: 400, years: 10, departures: 100 };
    const figures: Figure[] = [];
    if (part !== "club") figures.push(...(await measureVisitors(members, visitors, say)));
    if (part !== "visitors") figures.push(...(await measureClub(club, say)));
    return figures;
  },
};
