// An AWS server for tests that checks the signature of each call.
#pragma once

#include "server/kms/aws_kms.h"
#include "tests/support/deadline.h"
#include "tests/support/fakes/scripted_http_server.h"

namespace sb::test {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

inline const QDateTime then(QDate(2026, 1, 2), QTime(3, 4, 5), Qt::UTC);
inline const QByteArray arn = "arn:aws:kms:eu-central-1:111122223333:key/1234abcd-12ab"_ba;
inline const QByteArray plaintext = QByteArray(32, 'k').toBase64();
inline const QByteArray wrapped = "a wrapped key"_ba;

inline core::SecretBytes secretBytesOf(std::string_view text)
{
    return core::SecretBytes::copyOf(text);
}

inline ScriptedResponse json(const QByteArray &body, int status = 200)
{
    return {.status = status,
            .headers = {{"Content-Type", "application/x-amz-json-1.1"}},
            .body = body};
}

/// Signs the received request again. Any changed byte gives another signature.
inline bool isSigned(const ScriptedRequest &request, const aws::Credentials &credentials)
{
    aws::Request seen{.method = request.method,
                      .host = request.header("host"),
                      .path = request.target,
                      .headers = {{"Content-Type", request.header("content-type")},
                                  {"X-Amz-Target", request.header("x-amz-target")}},
                      .body = request.body};
    for (const auto &[name, value] :
         aws::signatureOf(seen, credentials, {.region = "eu-central-1", .service = "kms"}, then)) {
        if (request.header(name.toLower()) != value)
            return false;
    }
    return true;
}

inline aws::Credentials credentials(const QByteArray &session = {})
{
    return {.accessKeyId = "AKIDEXAMPLE",
            .secretAccessKey = secretBytesOf("a secret"),
            .sessionToken = session};
}

inline config::AwsKmsSettings settingsFor(const ScriptedHttpServer &server)
{
    config::AwsKmsSettings settings{
        .region = u"eu-central-1"_s, .keyId = u"alias/broker"_s, .endpoint = server.url()};
    settings.credentials.accessKeyId = u"AKIDEXAMPLE"_s;
    settings.credentials.secretAccessKey = secretBytesOf("a secret");
    settings.credentials.metadataUrl = {};
    return settings;
}

inline constexpr kms::CallTimes quick{.oneTry = 300ms, .deadline = 700ms, .firstPause = 10ms};
inline constexpr kms::CallTimes unhurried{
    .oneTry = deadlineTime, .deadline = deadlineTime, .firstPause = 10ms};

/// The time of all signatures in these tests.
inline const auto clock_ = [] { return then; };

} // namespace sb::test
