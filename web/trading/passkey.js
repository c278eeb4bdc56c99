// Passkeys: a device signs for whoever it knows by finger, face or PIN.

import { people } from './people.js';
import { t } from './texts.js';

const SIGNED = ['clientDataJSON', 'attestationObject', 'authenticatorData', 'signature', 'userHandle'];

export const canUsePasskeys = () => Boolean(window.PublicKeyCredential);

/** Has a device sign, to show who asks. */
export async function signed() {
  const options = await people('POST', '/passkeys/request');
  return answered(navigator.credentials.get({ publicKey: withBytes(options) }));
}

/** Has a device make a passkey for whoever is logged in. */
export async function made(ask) {
  const options = await ask('POST', '/passkeys/creation');
  const user = { ...options.user, id: bytes(options.user.id) };
  return answered(navigator.credentials.create({ publicKey: { ...withBytes(options), user } }));
}

async function answered(device) {
  try {
    return json(await device);
  } catch (error) {
    const text = error.name === 'InvalidStateError' ? t`This device already has a passkey for you.` : t`No passkey was used. Try again, or use another method.`;
    throw new Error(text, { cause: error });
  }
}

// Many browsers know passkeys, but not the functions that turn their messages into JSON and back.

function withBytes(options) {
  const listed = (credentials) => credentials?.map((credential) => ({ ...credential, id: bytes(credential.id) }));
  return { ...options, challenge: bytes(options.challenge),
    allowCredentials: listed(options.allowCredentials), excludeCredentials: listed(options.excludeCredentials) };
}

function json({ id, type, rawId, response, authenticatorAttachment }) {
  const fields = SIGNED.filter((name) => response[name]).map((name) => [name, text(response[name])]);
  return { id, type, rawId: text(rawId), clientExtensionResults: {}, ...(authenticatorAttachment && { authenticatorAttachment }),
    response: { ...Object.fromEntries(fields), ...(response.getTransports && { transports: response.getTransports() }) } };
}

const bytes = (base64url) => Uint8Array.from(atob(base64url.replaceAll('-', '+').replaceAll('_', '/')), (letter) => letter.charCodeAt(0));

const text = (buffer) => btoa(String.fromCharCode(...new Uint8Array(buffer))).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
