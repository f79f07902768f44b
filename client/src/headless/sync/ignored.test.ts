import { expect, it } from "vitest";
import { ignoring } from "./ignored.ts";

const isIgnored = ignoring("");

it.for([
  "Plan (Ana's conflicted copy 2027-01-02).md",
  "Plan (In Konflikt stehende Kopie von Laptop 2027-01-02).md",
  "Plan (Anas in Konflikt stehende Kopie 2027-01-02).md",
  "Plan (Copia en conflicto de Ana 2027-01-02).md",
  "Plan (Copia conflictiva de Ana 2027-01-02).md",
  "Plan (Copie en conflit de Ana 2027-01-02).md",
  "Plan (Copia in conflitto di Ana 2027-01-02).md",
  "Plan (Cópia em conflito de Ana 2027-01-02).md".normalize("NFD"),
  "Plan (Exemplaar met conflict van Ana 2027-01-02).md",
  "Plan (kopia powodująca konflikt użytkownika Ana 2027-01-02).md",
  "Plan (Конфликтующая копия с компьютера Laptop 2027-01-02).md",
  "Plan (Ana の競合コピー 2027-01-02).md",
  "Plan (Ana의 충돌된 사본 2027-01-02).md",
  "Plan (Ana 的冲突副本 2027-01-02).md",
  "Plan (與 Ana 衝突的複本 2027-01-02).md",
  "Plan_conflict-20270102-101500.md",
])("ignores the conflict copy %s", (name) => {
  expect(isIgnored(`Work/${name}`)).toBe(true);
});

it.for(["DB_BACKUP_2026-12.md", "Border_conflict-1998-2000.md", "Copie en conflit de lois.md"])(
  "does not take the note %s for a copy",
  (name) => {
    expect(isIgnored(name)).toBe(false);
  },
);
