package io.echofield.swarmkit.notice.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AnswerBodyTest {
  private static AnswerBody body(String text) {
    return new AnswerBody(text.replace('\'', '"'));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {'ok':false,'error':'channel_not_found'} | channel_not_found | false
          {'ok':false,'error':'ratelimited'} | ratelimited | true
          {'ok':false,'msg':'Monitor not found'} | Monitor not found | false
          {'errcode':310000,'errmsg':'keywords not in content'} | keywords not in content | false
          {'errcode':'M_FORBIDDEN','error':'not in room'} | not in room | false
          {'code':19021,'data':{},'msg':'sign match fail'} | sign match fail | false
          {'code':503,'message':'later'} | later | true
          {'success':false,'error':'Out of quota'} | Out of quota | false
          {'error':101,'message':'Authorization failed'} | Authorization failed | false
          {'error':{'code':-32602,'message':'Invalid params'}} | Invalid params | false
          {'status':0,'errors':['user is invalid']} | user is invalid | false
          {'Status':'Error','Message':'no credit'} | no credit | false
          {'messages':[{'status':'1','error-text':'Throttled'}]} | Throttled | true
          [{'status':'failed','reason':'no number'}] | no number | false
          {'ok':false,'error':'no_text','cut':'of | no_text | false
          ERR: 001, Authentication failed | ERR: 001, Authentication failed | false
          ERROR:103 | ERROR:103 | false
          OK (not found) | OK (not found) | false
          OK (rate limited) | OK (rate limited) | true
          Microsoft Teams endpoint returned 429 | Microsoft Teams endpoint returned 429 | true
          <?xml version='1.0'?><error><code>125002</code></error> | "" | false
          """)
  void findsAnErrorAndItsReason(String text, String reason, boolean passes) {
    AnswerBody body = body(text);
    assertThat(body.isError()).isTrue();
    assertThat(body.reason()).isEqualTo(reason);
    assertThat(body.isTransient()).isEqualTo(passes);
  }

  /** Each of them would be sent again and again. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "ok",
        "1",
        "OK (created)",
        "error=0&id=7",
        "sent: error on mast-4",
        "{'ok':true,'result':{'text':'error','ok':false}}",
        "{'errcode':0,'errmsg':'ok'}",
        "{'code':0,'msg':'success'}",
        "{'code':200,'message':'done'}",
        "{'code':1000,'message':'Successfully queued'}",
        "{'status':1,'request':'647d'}",
        "{'status':'queued','error_code':null,'error_message':null}",
        "{'error':false,'errors':[],'failed':0}",
        "{'error':{'code':0,'message':'all is well'}}",
        "{'id':'x1','event':'message','message':'error: the backup failed'}",
        "{'messages':[{'status':'0'},{'status':'6','error-text':'Unroutable'}]}",
        "<html><body>error</body></html>"
      })
  void takesNoSuccessForAnError(String text) {
    assertThat(body(text).isError()).isFalse();
  }

  @Test
  void readsHowLongAServiceWantsNoRequest() {
    assertThat(body("{'ok':false,'parameters':{'retry_after':35}}").retryAfter()).hasSeconds(35);
    assertThat(body("{'retry_after':64.57,'global':false}").retryAfter()).hasSeconds(65);
    assertThat(body("{'retry_after_ms':2000}").retryAfter()).hasSeconds(2);
    assertThat(body("{'retry_after':'soon'}").retryAfter()).isZero();
  }
}
