// Serves a Kv2Server until its input ends. The first line of its output has the address and the
// token. Each line of its input is a JSON list: an order, a path, and arguments. It answers each
// with the content and the version at that path.
#include "tests/support/fakes/kv2_server.h"

#include <atomic>
#include <iostream>
#include <optional>
#include <string>

#include <QCoreApplication>
#include <QDateTime>
#include <QJsonArray>
#include <QJsonDocument>

using namespace Qt::StringLiterals;
using namespace sb::test;

namespace {

void printResponse(const QJsonArray &response)
{
    std::cout << QJsonDocument(response).toJson(QJsonDocument::Compact).toStdString() << '\n'
              << std::flush;
}

class OrderedVault
{
public:
    OrderedVault()
    {
        m_vault.useClock([this] {
            // The agent compares these times with the server's, which have microseconds. This one
            // is cut, so it is never ahead.
            const QDateTime time = QDateTime::currentDateTimeUtc().addDays(-m_daysAgo);
            return time.toString(Qt::ISODateWithMs).toLatin1();
        });
        m_vault.intercept([this](const ScriptedRequest &call) { return refusalOf(call); });
        printResponse({m_vault.url().toString(), QString::fromLatin1(m_vault.token())});
    }

    void obey(const QJsonArray &order)
    {
        const QString verb = order[0].toString();
        const QByteArray path = order[1].toString().toUtf8();
        if (verb == "put"_L1) {
            m_daysAgo = order[3].toInt();
            m_vault.put(path, order[2].toString().toUtf8());
            m_daysAgo = 0;
        } else if (verb == "delete"_L1) {
            m_vault.remove(path);
        } else if (verb == "undelete"_L1) {
            m_vault.undelete(path);
        } else if (verb == "delete-metadata"_L1) {
            m_vault.removeMetadata(path);
        } else if (verb == "label"_L1) {
            m_vault.describe(path, order[2].toString().toUtf8());
        } else if (verb == "seal"_L1) {
            m_isSealed = order[2].toBool();
        } else if (verb == "allow-listing"_L1) {
            m_allowsListing = order[2].toBool();
        } else if (verb != "get"_L1) {
            qFatal("Unknown order: %s", qPrintable(verb));
        }
        printResponse({QString::fromUtf8(m_vault.content(path)), m_vault.version(path)});
    }

private:
    [[nodiscard]] std::optional<ScriptedResponse> refusalOf(const ScriptedRequest &call) const
    {
        if (m_isSealed)
            return ScriptedResponse{.status = 503, .body = R"({"errors":["Vault is sealed"]})"};
        if ((call.method == "LIST" || call.target.endsWith("?list=true")) && !m_allowsListing)
            return ScriptedResponse{.status = 403, .body = R"({"errors":["permission denied"]})"};
        return std::nullopt;
    }

    std::atomic<int> m_daysAgo = 0;
    std::atomic<bool> m_isSealed = false;
    std::atomic<bool> m_allowsListing = true;
    /// The last member, because its thread reads the others.
    Kv2Server m_vault;
};

} // namespace

int main(int argc, char **argv)
{
    const QCoreApplication application(argc, argv);
    OrderedVault vault;
    for (std::string line; std::getline(std::cin, line);)
        vault.obey(QJsonDocument::fromJson(QByteArray::fromStdString(line)).array());
    return 0;
}
