#include "server/identity/oidc/oidc_login_repository.h"

#include "server/platform/database/json_text.h"

namespace sb::storage {

using namespace Qt::StringLiterals;
using domain::AskingProgram;

void oidc_logins::begin(Transaction &tx, const QByteArray &stateHash, const BegunLogin &login,
                        int lifetimeSeconds)
{
    // Each new login deletes a few expired ones, which keeps the table small.
    static const QString forgetLogins = uR"(
        DELETE FROM provider_logins WHERE ctid IN (
            SELECT ctid FROM provider_logins WHERE expires_at < now() LIMIT 10 FOR UPDATE SKIP LOCKED))"_s;
    static const QString insertLogin = uR"(
        INSERT INTO provider_logins (state_sha256, challenge, port, client_state, program, host, browser_hash, max_age, return_to, expires_at)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, now() + ? * interval '1 second'))"_s;

    const AskingProgram &program = login.program;

    tx.execute(forgetLogins);
    tx.execute(insertLogin, {stateHash, program.challenge, program.port, program.state,
                             program.name, program.host, login.browserHash, program.maxAgeSeconds,
                             program.returnTo, lifetimeSeconds});
}

std::optional<BegunLogin> oidc_logins::take(Transaction &tx, const QByteArray &stateHash)
{
    static const QString takeLogin = uR"(
        DELETE FROM provider_logins WHERE state_sha256 = ? AND expires_at > now()
        RETURNING challenge, port, client_state, program, host, browser_hash, max_age, return_to)"_s;

    const auto row = tx.queryRow(takeLogin, {stateHash});
    if (!row)
        return std::nullopt;
    AskingProgram program{.challenge = row->text("challenge"_L1),
                          .state = row->text("client_state"_L1),
                          .name = row->text("program"_L1),
                          .host = row->text("host"_L1),
                          .returnTo = row->text("return_to"_L1)};
    if (!row->isNull("port"_L1))
        program.port = static_cast<int>(row->integer("port"_L1));
    if (!row->isNull("max_age"_L1))
        program.maxAgeSeconds = static_cast<int>(row->integer("max_age"_L1));
    return BegunLogin{.program = std::move(program), .browserHash = row->bytes("browser_hash"_L1)};
}

void oidc_logins::insertCode(Transaction &tx, const QByteArray &codeHash, const LoginCode &code,
                             int lifetimeSeconds)
{
    static const QString forgetCodes = uR"(
        DELETE FROM login_codes WHERE ctid IN (
            SELECT ctid FROM login_codes WHERE expires_at < now() LIMIT 10 FOR UPDATE SKIP LOCKED))"_s;
    static const QString insertLoginCode = uR"(
        INSERT INTO login_codes (code_hash, challenge, user_id, issuer, subject, proven_at, groups, external_id,
                                 provider_session, refresh_token, has_groups_claim, expires_at)
        VALUES (?, ?, ?, ?, ?, sb_ts(?::bigint), ?::jsonb, ?, ?, ?, ?, now() + ? * interval '1 second'))"_s;

    tx.execute(forgetCodes);
    const auto groups = code.groups ? std::optional(jsonText(*code.groups)) : std::nullopt;
    tx.execute(insertLoginCode, {codeHash, code.challenge, code.userId, code.issuer, code.subject,
                                 code.provenAt, groups, code.externalId, code.providerSession,
                                 code.refreshToken, code.hasGroupsClaim, lifetimeSeconds});
}

std::optional<LoginCode> oidc_logins::findCode(Transaction &tx, const QByteArray &codeHash)
{
    static const QString findLoginCode = uR"(
        SELECT challenge, user_id, issuer, subject, proven_at, groups, has_groups_claim, external_id, provider_session,
               coalesce(refresh_token, '') AS refresh_token
        FROM login_codes WHERE code_hash = ? AND expires_at > now())"_s;

    const auto row = tx.queryRow(findLoginCode, {codeHash});
    if (!row)
        return std::nullopt;
    LoginCode code{.challenge = row->text("challenge"_L1),
                   .userId = row->uuid("user_id"_L1),
                   .issuer = row->optionalText("issuer"_L1),
                   .subject = row->optionalText("subject"_L1),
                   .provenAt = row->optionalTime("proven_at"_L1),
                   .hasGroupsClaim = row->flag("has_groups_claim"_L1),
                   .externalId = row->text("external_id"_L1),
                   .providerSession = row->text("provider_session"_L1),
                   .refreshToken = row->bytes("refresh_token"_L1)};
    if (!row->isNull("groups"_L1))
        code.groups = row->textList("groups"_L1);
    return code;
}

bool oidc_logins::useCode(Transaction &tx, const QByteArray &codeHash)
{
    static const QString useLoginCode =
        u"DELETE FROM login_codes WHERE code_hash = ? AND expires_at > now()"_s;

    return tx.execute(useLoginCode, {codeHash}) == 1;
}

} // namespace sb::storage
