/** The languages of merging stories. Each word is used once in a story, so it can be traced. */
import type { Prng } from "@skein/shared/simulated/prng.ts";
import { particles } from "./words.ts";

export interface Language {
  readonly name: string;
  readonly words: readonly string[];
  readonly separators: readonly string[];
  readonly fullStop: string;
  /** Stands between two sentences. */
  readonly afterStop: string;
  readonly prefixes: readonly string[];
  readonly suffixes: readonly string[];
  readonly date: (day: number, month: number) => string;
  readonly decimalMark: string;
}

const listed = (text: string): readonly string[] => text.trim().split(/\s+/u);
const padded = (number: number): string => String(number).padStart(2, "0");

/** `Intl.Segmenter` separates any two of these, with or without a particle between them. */
export const readings: ReadonlyMap<string, string> = new Map(
  listed(`
    東京:とうきょう 北京:ぺきん 東北:とうほく 東西:とうざい 関東:かんとう 関西:かんさい 会議:かいぎ
    会場:かいじょう 会計:かいけい 会話:かいわ 電話:でんわ 電車:でんしゃ 電池:でんち 電源:でんげん
    時計:とけい 設計:せっけい 工場:こうじょう 工事:こうじ 食事:しょくじ 食堂:しょくどう 食器:しょっき
    楽器:がっき 資料:しりょう 材料:ざいりょう 資金:しきん 料金:りょうきん 予算:よさん 予定:よてい
    予約:よやく 契約:けいやく 決定:けってい 決算:けっさん 地図:ちず 椅子:いす 帽子:ぼうし 写真:しゃしん
    野菜:やさい 果物:くだもの 荷物:にもつ 建物:たてもの 切符:きっぷ 切手:きって 病院:びょういん
    銀行:ぎんこう 旅行:りょこう 旅館:りょかん 空港:くうこう 公園:こうえん 学校:がっこう 教室:きょうしつ
    黒板:こくばん 看板:かんばん 鉛筆:えんぴつ 封筒:ふうとう 水筒:すいとう 雑誌:ざっし 新聞:しんぶん
    辞書:じしょ 映画:えいが 音楽:おんがく 天気:てんき 週末:しゅうまつ 月末:げつまつ 来週:らいしゅう
    先週:せんしゅう 午前:ごぜん 午後:ごご 朝食:ちょうしょく 昼食:ちゅうしょく 夕食:ゆうしょく
    紅茶:こうちゃ 緑茶:りょくちゃ 牛乳:ぎゅうにゅう 砂糖:さとう 玄関:げんかん 階段:かいだん 廊下:ろうか
    屋根:やね 倉庫:そうこ 金庫:きんこ 財布:さいふ 毛布:もうふ 名刺:めいし 住所:じゅうしょ 番号:ばんごう
    信号:しんごう 道路:どうろ 家族:かぞく 友達:ともだち
  `).map((pair) => pair.split(":") as [string, string]),
);

const english: Language = {
  name: "English",
  words: listed(`
    chair chain table cable week month budget garden harden meeting ticket picket train brain lunch
    bunch order border paint print plant plan bring borrow call check count deliver finish invite
    pack pick post rent repair send share sort start test visit wash water early late large small
    green brown quiet quick warm cold heavy light north south Monday Friday Sunday spring autumn
    window ladder hammer basket bucket kitchen cellar market station bridge river letter parcel
    apple lemon bread cheese coffee don't we'll o'clock follow-up e-mail café naïve billing cycle
  `),
  separators: [" "],
  fullStop: ".",
  afterStop: " ",
  prefixes: ["re", "un", "pre"],
  suffixes: ["s", "ed", "ing", "er"],
  date: (day, month) => `2027-${padded(month)}-${padded(day)}`,
  decimalMark: ".",
};

const german: Language = {
  name: "German",
  words: listed(`
    Stuhl Stühle Tisch Fisch Woche Monat Garten Karten Straße Größe Küche Tür Schlüssel Schüssel Haus
    Maus Hand Wand Sand Brücke Lücke Bahnhof Markt Keller Teller Fenster Leiter Hammer Korb Eimer
    Brief Paket Apfel Äpfel Brot Käse Kaffee Öl Übung Gebühr Rechnung Vertrag Termin Frühstück Montag
    Freitag Sonntag Herbst Winter bringen leihen rufen prüfen zählen liefern packen mieten schicken
    teilen waschen gießen kaufen laufen früh spät groß klein grün braun leise schnell warm kalt
    schwer leicht nördlich südlich heute morgen vielleicht zusammen E-Mail U-Bahn geht's
    Haftpflichtversicherung Mitgliederversammlung Fußgängerübergang
  `),
  separators: [" "],
  fullStop: ".",
  afterStop: " ",
  prefixes: ["un", "vor", "über"],
  suffixes: ["n", "e", "chen", "schlüssel"],
  date: (day, month) => `${padded(day)}.${padded(month)}.2027`,
  decimalMark: ",",
};

const japanese: Language = {
  name: "Japanese",
  words: [...readings.keys()],
  separators: particles,
  fullStop: "。",
  afterStop: "",
  prefixes: [],
  suffixes: [],
  date: (day, month) => `2027/${padded(month)}/${padded(day)}`,
  decimalMark: ".",
};

export const languages: readonly Language[] = [english, german, japanese];

/** A number, time, date or address. */
export function anyValue(random: Prng, language: Language): string {
  const number = random.between(10, 99);
  return random.pick([
    () => `${number}`,
    () => `${number}`,
    () => `${number}${language.decimalMark}${random.between(10, 99)}`,
    () => `${random.between(8, 19)}:${random.pick(["00", "15", "30", "45"])}`,
    () => language.date(random.between(1, 28), random.between(1, 12)),
    () => `room${number}@example.org`,
    () => `https://example.org/${number}/plan-${random.between(1, 9)}`,
  ])();
}
