// A fake AWS KMS that encrypts, decrypts and can simulate errors. It ignores signatures.
// tst_aws_kms tests them.
#pragma once

#include "tests/support/fakes/fake_vault.h"

namespace sb::test {

class FakeAwsKms
{
public:
    using Mood = FakeVault::Mood;

    FakeAwsKms();

    [[nodiscard]] QUrl url() const { return m_server.url(); }

    std::atomic<Mood> mood = Mood::Well;

private:
    [[nodiscard]] ScriptedResponse respond(const ScriptedRequest &request);

    /// Plaintext keys by wrapped key, both in base64. Used only in the server's thread.
    std::map<QByteArray, QByteArray> m_keys;
    ScriptedHttpServer m_server;
};

} // namespace sb::test
