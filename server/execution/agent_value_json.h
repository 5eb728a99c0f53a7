// Values and data keys in the JSON of agents' calls (docs/agent-protocol.md).
#pragma once

#include "server/execution/wrap_exchange.h"
#include "server/platform/http/request.h"
#include "server/platform/http/response.h"
#include "shared/codec/json_reader.h"
#include "shared/codec/json_writer.h"

namespace sb::handlers {

/// Returns the job in the path and the required X-Claim-Id. Throws Refusal.
[[nodiscard]] services::ClaimOfJob claimOfJobIn(const http::Request &request);

// These functions record errors in `reader`.

/// Reads `ciphertext` and `nonce`.
[[nodiscard]] crypto::DekEnvelope ciphertextFrom(codec::ObjectReader &reader);
[[nodiscard]] std::optional<api::ValueType> valueTypeFrom(codec::ObjectReader &reader);
[[nodiscard]] std::vector<services::ValueOfRead> valuesOfReadFrom(codec::ObjectReader &reader);
/// Reads the `public_key` with which a claim asks for data keys. Empty if there is none.
[[nodiscard]] QByteArray publicKeyOfClaimFrom(codec::ObjectReader &reader);

/// Adds `data_key` to the object of a claimed read, unless `publicKey` is empty. Throws Refusal.
void writeDataKey(codec::JsonWriter &json, const services::WrapExchange &exchange,
                  const api::Job &job, const QByteArray &publicKey);
void writeFetched(codec::JsonWriter &json, const services::FetchedWrap &fetched);

/// Returns a response whose body is wiped after it's sent.
[[nodiscard]] http::Response secretJson(codec::JsonWriter &json, int status);
[[nodiscard]] http::Response respondWithValues(const std::vector<services::FetchedWrap> &values);

} // namespace sb::handlers
