// A program of the build, running. What it complains of goes to the terminal, and into the error if it fails.

import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { stripVTControlCharacters } from 'node:util';

/** Cargo's progress, and Trunk's remark that a hook has failed, which the hook has explained already. */
const CHATTER = /^ +(Compiling|Finished) .*\n|^\S+ +ERROR [^]*hook call to [^]*/gm;

export class Tool {
  isRunning = true;
  #child;
  #lines;
  #complaints = '';
  /** @type {Promise<number | null>} */
  #status;

  /** @param {string[]} command */
  constructor(command) {
    // Windows starts a .cmd file only through its shell.
    const shell = command[0].endsWith('.cmd');
    const [program, ...words] = shell ? command.map((word) => `"${word}"`) : command;
    this.#child = spawn(program, words, { shell });
    this.#lines = createInterface(this.#child.stdout)[Symbol.asyncIterator]();

    this.#child.stderr.setEncoding('utf8').on('data', (text) => this.#complain(text));
    this.#child.on('error', (error) => this.#complain(`${program} cannot be started: ${error.message}\n`));
    this.#status = new Promise((resolve) => {
      this.#child.on('close', (status) => {
        this.isRunning = false;
        resolve(status);
      });
    });
  }

  /** Waits for it to end, and rejects if it fails. Trunk writes its errors to the standard output. */
  async finish() {
    for await (const line of this.#lines) this.#complain(`${line}\n`);
    if ((await this.#status) !== 0) throw this.#failure();
  }

  /**
   * Sends it a line of JSON, and waits for the answer.
   * @param {unknown} request
   */
  async ask(request) {
    this.#complaints = '';
    this.#child.stdin.write(`${JSON.stringify(request)}\n`);
    await this.answer();
  }

  /** Waits for a line of JSON: `null`, or a mistake, with which this rejects. */
  async answer() {
    const { done, value } = await this.#lines.next();
    if (done) {
      await this.#status;
      throw this.#failure();
    }

    const mistake = JSON.parse(value);
    if (mistake === null) return;
    this.#complain(`${mistake}\n`);
    throw this.#failure();
  }

  async stop() {
    this.#child.kill();
    await this.#status;
  }

  /** @param {string} text */
  #complain(text) {
    process.stderr.write(text);
    this.#complaints += text;
  }

  #failure() {
    const complaints = stripVTControlCharacters(this.#complaints).replace(CHATTER, '').trim();
    return new Error(complaints || `${this.#child.spawnfile} stopped without a message.`);
  }
}
