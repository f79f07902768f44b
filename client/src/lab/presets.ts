/**
 * The preset scenarios of the lab (the sync simulator). Each says what to watch (`look`), why it
 * converges, and which paper explains it.
 */
import { type Scenario, standard } from "./scenario.ts";

export interface Preset {
  readonly name: string;
  readonly scenario: Scenario;
  /** The initial speed, as a multiple of real time. */
  readonly speed: number;
  readonly look: string;
  readonly why: string;
  readonly paper: { readonly title: string; readonly address: string };
}

const hourMs = 3_600_000;

export const presets: readonly [Preset, ...Preset[]] = [
  {
    name: "Train tunnel",
    speed: 1,
    scenario: {
      ...standard,
      seed: 7,
      replicas: 3,
      writes: 100,
      steps: [
        { kind: "cut", of: [0], atMs: 5_000 },
        { kind: "pace", writes: 0, atMs: 18_000 },
        { kind: "heal", of: [0], atMs: 20_000 },
      ],
    },
    look: "After five seconds Ana’s train enters a tunnel. Everyone keeps writing. Text that has not reached every device is highlighted, and her unsent changes are counted. After twenty seconds she reconnects and the three hashes match.",
    why: "Both sides compare their logs and send only what the other is missing. Each character in the note has a unique ID and records its neighbours, so it lands in the same place regardless of arrival order.",
    paper: {
      title:
        "Nicolaescu, Jahns, Derntl, Klamma: Near Real-Time Peer-to-Peer Shared Editing on Extensible Data Types (2016)",
      address: "https://doi.org/10.1145/2957276.2957310",
    },
  },
  {
    name: "Two times for one meeting",
    speed: 1,
    scenario: {
      ...standard,
      seed: 29,
      replicas: 3,
      document: "plan",
      writes: 0,
      steps: [
        { kind: "cut", of: [0], atMs: 3_000 },
        { kind: "write", of: 0, text: "10:00 > 11:00", atMs: 4_000 },
        { kind: "write", of: 1, text: "10:00 > 10:30", atMs: 5_000 },
        { kind: "write", of: 0, text: "12 > 40", atMs: 6_000 },
        { kind: "write", of: 1, text: "Monday > Friday", atMs: 7_000 },
        { kind: "heal", of: [0], atMs: 11_000 },
      ],
    },
    look: "Ana goes offline and moves a meeting from 10:00 to 11:00, while Ben moves it to 10:30. When she reconnects, Yjs combines their digits into 11:30, which nobody wrote. The lab shows that for a moment. Then one time stands and the other becomes a suggestion. Their changes to different words both apply.",
    why: "Each edit records what its writer had seen, so any device can find edits that were made apart. It compares each side’s line with the one they started from, word by word. Where both changed a word, the order of the log picks the same side on every device.",
    paper: {
      title:
        "Khanna, Kunal, Pierce: A Formal Investigation of Diff3 (2007), about three-way merges",
      address: "https://doi.org/10.1007/978-3-540-77050-3_40",
    },
  },
  {
    name: "Split brain for an hour",
    speed: 240,
    scenario: {
      ...standard,
      seed: 11,
      replicas: 6,
      topology: "mesh",
      document: "channel",
      writes: 4,
      steps: [
        { kind: "cut", of: [0, 1, 2], atMs: 60_000 },
        { kind: "pace", writes: 0, atMs: hourMs },
        { kind: "heal", of: [0, 1, 2], atMs: hourMs + 60_000 },
      ],
    },
    look: "Six devices without a relay split into two groups that cannot reach each other. Each group chats for an hour, compressed to a few seconds. The matrix below shows each group falling behind the other until they reconnect.",
    why: "Messages are only appended, so arrival order does not matter. They are sorted by Lamport timestamp, which exceeds that of every message the author had seen. Replies stay below their parent messages, without relying on wall clocks.",
    paper: {
      title: "Lamport: Time, Clocks, and the Ordering of Events in a Distributed System (1978)",
      address: "https://doi.org/10.1145/359545.359563",
    },
  },
  {
    name: "A copied profile",
    speed: 1,
    scenario: {
      ...standard,
      seed: 3,
      replicas: 4,
      document: "channel",
      writes: 60,
      steps: [
        { kind: "copy", of: 1, atMs: 5_000 },
        { kind: "cut", of: [1, 4], atMs: 6_000 },
        { kind: "write", of: 1, text: "this is the old laptop", atMs: 7_000 },
        { kind: "write", of: 4, text: "this is the new one", atMs: 8_000 },
        { kind: "pace", writes: 0, atMs: 16_000 },
        { kind: "heal", of: [1, 4], atMs: 18_000 },
      ],
    },
    look: "After five seconds Ben’s browser profile is copied to another machine, so two copies share one device identity. Both write offline, which forks their log. When they reconnect, one branch becomes a separate log and gets a new column in the matrix.",
    why: "Each entry includes the hash of the previous one, so two entries at the same position are detected as a fork. Both branches are kept and reach every device.",
    paper: {
      title:
        "Kleppmann, Howard: Byzantine Eventual Consistency and the Fundamental Limits of Peer-to-Peer Databases (2020)",
      address: "https://arxiv.org/abs/2012.00472",
    },
  },
  {
    name: "Relay from an old backup",
    speed: 1,
    scenario: {
      ...standard,
      seed: 5,
      replicas: 5,
      document: "channel",
      writes: 120,
      steps: [
        { kind: "backup", of: [-1], atMs: 5_000 },
        { kind: "stop", of: [0], atMs: 12_000 },
        { kind: "pace", writes: 0, atMs: 16_000 },
        { kind: "stop", of: [-1], atMs: 18_000 },
        { kind: "restore", of: [-1], atMs: 20_000 },
        { kind: "start", of: [0], atMs: 24_000 },
      ],
    },
    look: "After five seconds the relay is backed up. People keep chatting, Ana switches off her device, and the relay’s disk fails. The relay restarts from the backup. Connected devices upload what it lost, so Ana gets everything when she returns.",
    why: "The relay is just another replica. Each side reports how much of every log it has, and the side with more sends the difference. Data lost by one replica is restored from any other.",
    paper: {
      title:
        "Demers et al.: Epidemic Algorithms for Replicated Database Maintenance (1987), about anti-entropy",
      address: "https://doi.org/10.1145/41840.41841",
    },
  },
  {
    name: "Ten years ahead",
    speed: 1,
    scenario: {
      ...standard,
      seed: 9,
      replicas: 4,
      document: "channel",
      writes: 40,
      steps: [
        { kind: "clock", of: [2], aheadHours: 87_660, atMs: 1_000 },
        { kind: "cut", of: [2], atMs: 6_000 },
        { kind: "write", of: 2, text: "does anybody hear me?", atMs: 9_000 },
        { kind: "pace", writes: 0, atMs: 14_000 },
        { kind: "heal", of: [2], atMs: 16_000 },
      ],
    },
    look: "Cleo’s clock is ten years ahead, and after six seconds she goes offline for a while. When she reconnects, her messages appear among the others from that time instead of staying at the end for ten years.",
    why: "Ordering does not use wall clocks. Every device sorts messages by Lamport timestamp and breaks ties by author.",
    paper: {
      title: "Lamport: Time, Clocks, and the Ordering of Events in a Distributed System (1978)",
      address: "https://doi.org/10.1145/359545.359563",
    },
  },
  {
    name: "A cluster loses a relay",
    speed: 1,
    scenario: {
      ...standard,
      seed: 13,
      replicas: 9,
      topology: "relays",
      writes: 90,
      steps: [
        { kind: "cut", of: [-1], from: [-2, -3], atMs: 5_000 },
        { kind: "stop", of: [-2], atMs: 9_000 },
        { kind: "start", of: [-2], atMs: 13_000 },
        { kind: "pace", writes: 0, atMs: 15_000 },
        { kind: "heal", of: [-1], atMs: 16_000 },
      ],
    },
    look: "Three relays share a database and announce changes over a bus. After five seconds the first loses the bus, so its devices get changes late. Then the second crashes and its devices reconnect to another. All devices still converge.",
    why: "Correctness does not depend on the bus. Relays number their announcements, detect gaps and fill them from the shared database.",
    paper: {
      title:
        "Shapiro, Preguiça, Baquero, Zawirski: Conflict-free Replicated Data Types (2011), about delivery that may repeat and reorder",
      address: "https://doi.org/10.1007/978-3-642-24550-3_29",
    },
  },
  {
    name: "Everything twice",
    speed: 1,
    scenario: {
      ...standard,
      seed: 23,
      replicas: 4,
      document: "set",
      network: { latencyMs: 60, jitterMs: 200, lossPercent: 10, twicePercent: 50 },
      writes: 90,
      steps: [
        { kind: "cut", of: [0], atMs: 5_000 },
        { kind: "pace", writes: 0, atMs: 14_000 },
        { kind: "heal", of: [0], atMs: 16_000 },
      ],
    },
    look: "Four people add words to a set and remove some. There is no log: each change sends the whole set, and half the messages are sent twice. Ana is offline from second 5 to second 16, and then the sets converge.",
    why: "Each device merges the sets it receives. Duplicates and order do not affect the result. A removal covers only additions its author had seen, so a concurrent addition wins. Choose “a set (operation-based)” below to compare the bytes per edit.",
    paper: {
      title:
        "Shapiro, Preguiça, Baquero, Zawirski: A comprehensive study of Convergent and Commutative Replicated Data Types (2011)",
      address: "https://inria.hal.science/inria-00555588",
    },
  },
  {
    name: "Who is here?",
    speed: 1,
    scenario: {
      ...standard,
      seed: 19,
      replicas: 6,
      topology: "mesh",
      document: "channel",
      writes: 20,
      isTalkative: true,
      steps: [
        { kind: "freeze", of: [2], atMs: 6_000 },
        { kind: "pace", writes: 0, atMs: 20_000 },
        { kind: "wake", of: [2], atMs: 28_000 },
      ],
    },
    look: "There is no central list of who is online. After six seconds Cleo’s device freezes without warning. In the second table, one device soon marks her offline and the rest follow. When she wakes, she announces that she is back.",
    why: "Each device periodically pings another. If there is no response, it asks others to try before suspecting a failure. Updates spread by gossip, and only Cleo can refute one, with a higher incarnation number.",
    paper: {
      title:
        "Das, Gupta, Motivala: SWIM: Scalable Weakly-consistent Infection-style Process Group Membership Protocol (2002)",
      address: "https://www.cs.cornell.edu/projects/Quicksilver/public_pdfs/SWIM.pdf",
    },
  },
  {
    name: "Everybody tidies up",
    speed: 1,
    scenario: {
      ...standard,
      seed: 17,
      replicas: 4,
      topology: "ring",
      document: "catalog",
      writes: 120,
      steps: [
        { kind: "cut", of: [0, 1], atMs: 6_000 },
        { kind: "pace", writes: 0, atMs: 15_000 },
        { kind: "heal", of: [0, 1], atMs: 17_000 },
      ],
    },
    look: "Four people rename and nest notes. After six seconds they split into two pairs, which may move two notes into each other. When they reconnect, everyone has the same tree and no note is lost.",
    why: "A move records only the note’s new position. Concurrent moves are resolved in the same order on every device, and a cycle is broken at the same place everywhere.",
    paper: {
      title:
        "Kleppmann, Mulligan, Gomes, Beresford: A Highly-Available Move Operation for Replicated Trees (2021)",
      address: "https://doi.org/10.1109/TPDS.2021.3118603",
    },
  },
];
