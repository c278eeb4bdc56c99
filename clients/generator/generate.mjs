// Writes the TypeScript SDK's generated sources.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readModel } from './model.mjs';
import { typescriptFiles } from './typescript.mjs';

const folder = join(import.meta.dirname, '../typescript/src/generated');
const files = await typescriptFiles(readModel(join(import.meta.dirname, '../../docs')));
mkdirSync(folder, { recursive: true });
for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
