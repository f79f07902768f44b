/** An expected failure, whose message tells the user why the action was refused. */
export class Refusal extends Error {}
