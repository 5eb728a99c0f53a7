#include "shared/outbound/vault/refusal.h"

namespace sb::vault {

using namespace Qt::StringLiterals;

namespace {

/// True if the status is likely to be temporary. A standby node responds with 307 if it can't reach
/// the leader, and with 412 if it's lagging behind.
bool isTransientStatus(int status)
{
    return status == 307 || status == 412 || status == 429 || status >= 500;
}

} // namespace

Refusal refusalOf(int status, QByteArrayView body)
{
    if (status == 400 && body.contains("exceeded maximum number of strings"))
        return Refusal::TooManyKeys;
    if (status == 400 && body.contains("from non-versioned to versioned data"))
        return Refusal::Upgrading;
    // Storage backends with a size limit report it as status 500.
    if (status == 413 || body.contains("due to value being too large"))
        return Refusal::TooLarge;
    if (status == 503 && body.contains("sealed"))
        return Refusal::Sealed;
    if (status == 403)
        return Refusal::Denied;
    return isTransientStatus(status) ? Refusal::Away : Refusal::Final;
}

QString wordsFor(Refusal refusal, int status)
{
    switch (refusal) {
    case Refusal::Sealed:
        return u"Vault is sealed (503). Unseal it."_s;
    case Refusal::Upgrading:
        return u"Vault is upgrading this mount to KV version 2."_s;
    case Refusal::TooLarge:
        return u"The secret is too large for Vault. The default limit is 1 MiB, including all its "
               u"keys."_s;
    case Refusal::TooManyKeys:
        return u"The secret has too many keys for Vault. Increase max_request_json_strings on "
               u"Vault's listener."_s;
    case Refusal::Denied:
        return u"The Vault policy does not allow this (403)."_s;
    case Refusal::Away:
        if (status == 307)
            return u"This Vault node is a standby (307). If this persists, use the active node's address."_s;
        break;
    case Refusal::Final:
        break;
    }
    return u"Vault returned status %1."_s.arg(status);
}

} // namespace sb::vault
