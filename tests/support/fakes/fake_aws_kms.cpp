#include "tests/support/fakes/fake_aws_kms.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QRandomGenerator>

namespace sb::test {

using namespace Qt::StringLiterals;

namespace {

QByteArray randomBase64(int words)
{
    QList<quint32> bytes(words);
    QRandomGenerator::system()->fillRange(bytes.data(), bytes.size());
    return QByteArray(reinterpret_cast<const char *>(bytes.constData()), words * 4).toBase64();
}

ScriptedResponse amzJson(const QByteArray &body, int status = 200)
{
    return {.status = status,
            .headers = {{"Content-Type", "application/x-amz-json-1.1"}},
            .body = body};
}

ScriptedResponse fault(const QByteArray &type, int status = 400)
{
    return amzJson(R"({"__type":")" + type + "\"}", status);
}

} // namespace

FakeAwsKms::FakeAwsKms()
    : m_server([this](const ScriptedRequest &request) { return respond(request); })
{}

ScriptedResponse FakeAwsKms::respond(const ScriptedRequest &request)
{
    switch (mood.load()) {
    case Mood::Away:
        return {.cut = true};
    case Mood::Mute:
        return {.silent = true};
    case Mood::Garbage:
        return amzJson(R"({"Plaintext":"AAAA","CiphertextBlob":[]})");
    case Mood::Sealed:
        return fault("KMSInternalException", 500);
    default:
        break;
    }
    const QByteArray key = R"(","KeyId":"arn:aws:kms:eu-central-1:1:key/1"})";
    if (request.header("x-amz-target") == "TrentService.GenerateDataKey") {
        const QByteArray plaintext = randomBase64(8);
        const QByteArray wrapped = randomBase64(30);
        m_keys[wrapped] = plaintext;
        return amzJson(R"({"CiphertextBlob":")" + wrapped + R"(","Plaintext":")" + plaintext + key);
    }
    const QJsonObject asked = QJsonDocument::fromJson(request.body).object();
    const auto known = m_keys.find(asked["CiphertextBlob"_L1].toString().toLatin1());
    if (known == m_keys.end() || mood == Mood::Amnesia)
        return fault("InvalidCiphertextException");
    return amzJson(R"({"Plaintext":")" + known->second + key);
}

} // namespace sb::test
